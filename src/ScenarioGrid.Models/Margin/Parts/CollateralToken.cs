using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Parts.Prices;
using ScenarioGrid.Models.Parts.Trading;
using static ScenarioGrid.Kernel.Components.WellKnownNames;

namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>Parameters of <see cref="CollateralToken"/>.</summary>
public sealed record CollateralParameters : PartParameters
{
    /// <summary>
    /// Share of each account's margin that it has posted in the collateral token, after bookCollateralHaircut.
    /// </summary>
    [Bounds(0, 1)] public Quantity<Fraction> CollateralShare { get; init; } = new(0);

    /// <summary>Share of the collateral token's oracle price that does not count as margin (assumed).</summary>
    [RiskTerm(Looser.Lower, BookTerm.LiquidationThreshold, UsedIf = nameof(OpeningEquityParameters.TradersAdapt))]
    [Bounds(0, 0.99)] public Quantity<Fraction> CollateralHaircut { get; init; } = new(0.05);

    /// <summary>
    /// Haircut under which the tokens were posted. The default, none, stands for collateralHaircut under current, or
    /// else in the scenario.
    /// </summary>
    [Bounds(0, 0.99, AllowsNone = true), DefaultsToBaseValue("collateralHaircut", AppliesWithData = true)]
    public Quantity<Fraction> BookCollateralHaircut { get; init; } = new(Quantity.None);

    /// <summary>
    /// Maximum value of the collateral token that the exchange accepts, at its initial market price. It includes the
    /// tokens that accounts have posted, and limits only attackers. With none there is no cap.
    /// </summary>
    [RiskTerm(Looser.Higher, IsBound = true)]
    [Bounds(0, 1e12, AllowsNone = true)] public Quantity<Usd> CollateralCap { get; init; } = new(Quantity.None);

    /// <summary>Largest discount to the market price at which seized collateral is sold (assumed).</summary>
    [RiskTerm(Looser.Neither)]
    [Bounds(0.001, 0.99)] public Quantity<Fraction> CollateralMaxSlippage { get; init; } = new(0.1);

    /// <summary>The haircut under today's terms.</summary>
    internal double HaircutToday => BookCollateralHaircut.IsNone ? CollateralHaircut : BookCollateralHaircut;
}

/// <summary>The token that an exchange takes as margin, with its prices and the amount that each account holds.
/// </summary>
/// <remarks>
/// <code>
/// counts as margin  tokens * oracle price * (1 - collateralHaircut)
/// covers losses     tokens * market price
/// </code>
/// <para>Source: the cross collateral of unified accounts, such as Binance's portfolio margin.</para>
/// </remarks>
[Slot(
    Slots.CollateralOracle,
    "Oracle by which the exchange values a token that it takes as margin. Its lag and errors decide liquidations "
    + "and withdrawals, but losses are valued at the market price. Accounts with that token are not liquidated while "
    + "it reverts or is older than maxPriceAge. Without it, all margin is in dollars.")]
[Slot(
    Slots.CollateralRouter,
    "Venue or router at which the tokens of liquidated accounts are sold. Its fee and price impact add to the "
    + "deficit. While it is closed, the tokens stay unsold and keep their market risk.")]
public sealed class CollateralToken : Part
{
    /// <summary>Dollars below which a holding or a margin counts as nothing.</summary>
    internal const double Dust = 0.01;

    private readonly OpeningBook _book;

    internal CollateralToken(ClearingHouseParameters p, OpeningBook book)
    {
        _book = book;
        Haircut = p.Collateral.CollateralHaircut;
        Attackers = book.TokenValue > 0 ? book.Rows.Length : 0;

        // As a measure, the flag would be a constant for every exchange that takes only dollars.
        PriceCheck = new(p.PriceCheck, slot: Slots.CollateralOracle) { PriceAccepted = FlagLane.State(true) };
        Tokens = Lane.State<Token>(0, Attackers + 1);
        Seized = Lane.State<Token>(0, Attackers + 1);
    }

    /// <summary>Price at which the exchange values the token, or 0 if it takes none.</summary>
    public Lane<UsdPerToken> OraclePrice { get; } =
        Lane.Input<UsdPerToken>($"{Slots.CollateralOracle}.price", fallback: 0);

    public PriceCheck PriceCheck { get; }

    public Valuation Valuation { get; } =
        new($"{Slots.CollateralRouter}/market.price", oracleSlot: Slots.CollateralOracle);

    /// <summary>Sell orders for seized tokens.</summary>
    [FeedbackLoop(nameof(Liquidations.Liquidated), nameof(Waterfall.BadDebt))]
    public Orders<Token> Sales { get; } = new(Slots.CollateralRouter, isOptional: true);

    /// <summary>Claim of these orders on the venue's depth.</summary>
    public DepthClaim<Token> Claim { get; } = new(Slots.CollateralRouter);

    /// <summary>Market price of the token at the start.</summary>
    public Lane<UsdPerToken> InitialPrice { get; } = Lane.State<UsdPerToken>();

    /// <summary>Tokens of each row, if any row has some, followed by those of attackers.</summary>
    [Balance("base")] public Lane<Token> Tokens { get; }

    /// <summary>Part of these tokens that is for sale. Its owner keeps the market risk until it is sold.</summary>
    public Lane<Token> Seized { get; }

    /// <summary>The share of the oracle price that does not count as margin.</summary>
    internal double Haircut { get; }

    /// <summary>The index of attackers among the holders. The holders before it are rows.</summary>
    internal int Attackers { get; }

    /// <summary>Returns the paths on which the exchange takes the token.</summary>
    internal Mask IsTaken(int i) => OraclePrice[i] > 0;

    /// <summary>Returns the margin that one token provides.</summary>
    internal Vec GetMarginValue(int i) => OraclePrice[i] * (1 - Haircut);

    /// <summary>Returns the market price of the token.</summary>
    internal Vec GetMarketPrice(int i) => Valuation.MarketPrice(OraclePrice[i], i);

    /// <summary>Returns the price per token that a patient seller can expect.</summary>
    internal Vec GetSaleValue(int i) => Valuation.RefilledValue(Sales, OraclePrice[i], i);

    /// <summary>Converts the rows' collateral to tokens. The market price makes them the same for every oracle.
    /// </summary>
    internal void Start(int i)
    {
        InitialPrice[i] = GetMarketPrice(i);
        for (var row = 0; row < Attackers; row++)
        {
            Tokens[row, i] = Vec.Where(InitialPrice[i] > 0, _book.Rows[row].TokenValue / InitialPrice[i]);
        }
    }

    /// <summary>Puts a share of a holder's remaining tokens up for sale.</summary>
    internal void Seize(int holder, Vec share, int i)
    {
        var kept = (Tokens[holder, i] - Seized[holder, i]) * (1 - share);
        Seized[holder, i] = Vec.Select(share > 0, Tokens[holder, i] - kept, Seized[holder, i]);
    }

    /// <summary>Returns the sum of <see cref="Tokens"/> or <see cref="Seized"/> over all holders.</summary>
    internal Vec Sum(Lane<Token> lane, int i)
    {
        var total = Vec.Zero;
        for (var holder = 0; holder <= Attackers; holder++)
        {
            total += lane[holder, i];
        }

        return total;
    }
}
