using ScenarioGrid.Models.Formulas.Risk;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>Parameters of <see cref="BackstopVault"/>.</summary>
public sealed record BackstopVaultParameters : PartParameters, IConstrainedParameters
{
    /// <summary>
    /// Initial equity of a backstop vault. It takes over positions that the venue cannot absorb, and pays bad debt
    /// after the insurance fund. Count only the capital that this contract can use up. At Hyperliquid, that is its
    /// share of a liquidator vault, which holds a small part of the HLP. The default is no vault.
    /// </summary>
    [RiskTerm(Looser.Lower)]
    [Bounds(0, 1e12)] public Quantity<Usd> InitialBackstop { get; init; } = new(0);

    /// <summary>
    /// Share of the maintenance margin below which the backstop vault may take a position over (Hyperliquid 2/3).
    /// </summary>
    [Sourced("Hyperliquid")] [RiskTerm(Looser.Neither)]
    [Bounds(0, 1)] public Quantity<Fraction> BackstopThreshold { get; init; } = new(2.0 / 3);

    /// <summary>
    /// Largest value of the backstop vault's net position after a takeover, as a multiple of its equity (assumed). With
    /// 0, the vault takes no positions and only pays bad debt.
    /// </summary>
    [RiskTerm(Looser.Neither)]
    [Bounds(0, 1000)] public Quantity<Number> BackstopMaxLeverage { get; init; } = new(5);

    /// <summary>Mean time for which the backstop vault holds a position if the venue has liquidity (assumed).</summary>
    [DelaysLosses]
    [Bounds(1, 31_536_000)] public Quantity<Second> BackstopUnwindTime { get; init; } = new(3600);

    /// <summary>Largest distance from the market price at which the backstop vault trades (assumed).</summary>
    [RiskTerm(Looser.Neither)]
    [Bounds(0, 0.9)] public Quantity<Fraction> BackstopMaxSlippage { get; init; } = new(0.02);

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Message)> Check() => [];

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Message)> GetWarnings()
    {
        if (InitialBackstop <= 0 && this != new BackstopVaultParameters())
        {
            yield return ("initialBackstop", "initialBackstop is 0 USD, so there is no backstop vault and its other "
                + "parameters have no effect; set it to the vault's equity");
        }
    }
}

/// <summary>A vault that takes over positions which the venue cannot absorb, and carries their market risk.</summary>
/// <remarks>
/// <para>
/// The vault has the equity V and the net signed size x. P is the mark price, d the negative equity per token of the
/// position that it takes over, L the maximum leverage, and h the length of a tick:
/// </para>
/// <code>
/// taken over if   equity of the position &lt; backstopThreshold * its maintenance margin
/// long tokens     at most (L * V - x * P) / (P + L * d), and with + x * P for short tokens
/// unwound         |x| * (1 - exp(-h / backstopUnwindTime)), within backstopMaxSlippage of the market price
/// deleveraged if  V &lt;= 0, at the price where V is 0
/// </code>
/// <para>
/// The vault receives a position together with its equity, which the trader loses. Negative equity is bad debt, which
/// the insurance fund pays first. The vault's profit and loss are settled at the mark price in every tick, so the
/// balance from which it pays bad debt is its equity. The insurance fund does not prevent its deleveraging.
/// </para>
/// <para>Source: Hyperliquid's documentation of liquidations, of the liquidator vault and of auto-deleveraging. The
/// leverage limit and the unwinding are assumed.</para>
/// </remarks>
/// <param name="p">Parameters.</param>
/// <param name="maintenanceRate">Maintenance margin as a share of a position's value.</param>
public sealed class BackstopVault(BackstopVaultParameters p, double maintenanceRate) : Part
{
    private const int Sell = 0;
    private const int Buy = 1;

    /// <summary>Size below which the rest of a position is closed at once, instead of decaying for ever.</summary>
    private const double DustSize = 1e-15;

    /// <summary>Equity that counts as exhausted, so that rounding errors do not decide about deleveraging.</summary>
    private readonly double _minEquity = 1e-9 * p.InitialBackstop;

    private double _unwoundShare;

    /// <summary>True if the vault can hold positions.</summary>
    public bool TakesPositions { get; } = p.InitialBackstop > 0 && p.BackstopMaxLeverage > 0;

    /// <summary>Net signed size of the vault's positions.</summary>
    public Lane<Token> Size { get; } = Lane.State<Token>();

    /// <summary>Quote balance of the vault's positions, excluding funding and settled profit.</summary>
    [Balance("usd")] public Lane<Usd> Balance { get; } = Lane.State<Usd>();

    /// <summary>Sizes of the vault's sell and buy orders in the previous tick.</summary>
    public Lane<Token> Ordered { get; } = Lane.State<Token>(0, 2);

    /// <summary>Sizes of the vault's earlier sell and buy orders that are unfilled or not yet confirmed.</summary>
    public Lane<Token> OrderedEarlier { get; } = Lane.State<Token>(0, 2);

    /// <summary>Market value of the positions that the backstop vault took over.</summary>
    [DisplayName("positions taken over by the backstop vault")]
    [Bounds(0)] public Lane<Usd> Takeovers { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Market value of the backstop vault's net position.</summary>
    [Bounds(0)] public Lane<Usd> Exposure { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Equity of the backstop vault at the market price, or 0 if it is negative.</summary>
    [CreditLoss] [PaidFrom("backstopEquity", "adlLoss", "socialisedLoss", "unpaidLoss")]
    [Bounds(0)] public Lane<Usd> Equity { get; } = Lane.Output<Usd>(0, Aggregation.Min);

    /// <summary>
    /// Initial equity of the backstop vault less its current equity, or 0 after a gain. The vault's depositors bear
    /// this loss. The part that results from market moves is not bad debt.
    /// </summary>
    [CreditLoss] [PaidFrom("backstopEquity", "adlLoss", "socialisedLoss", "unpaidLoss")]
    [BorneBy("the backstop vault's depositors", "backstopEquity", "backstopProfit")] [Peak]
    [Loss(CountsAsLoss = false)]
    [Bounds(0)] public Lane<Usd> Loss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Current equity of the backstop vault less its initial equity. It is negative after a loss.</summary>
    [PaidFrom("backstopEquity", "adlLoss", "socialisedLoss", "unpaidLoss")]
    [Peak(IsLowest = true)] [CreditLoss]
    public Lane<Usd> Profit { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>
    /// Market value of the backstop vault's positions that were auto-deleveraged. It is part of adlNotional.
    /// </summary>
    [DisplayName("backstop positions deleveraged")] [CreditLoss]
    [Bounds(0)] public Lane<Usd> Deleveraged { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Sets the initial equity.</summary>
    public void Start(Accounts accounts, int i)
    {
        accounts.Waterfall.Fund[i] = p.InitialBackstop;
        Equity[i] = p.InitialBackstop.Value;
    }

    /// <summary>Computes the values that all paths share in a tick.</summary>
    public void Begin(in Tick tick) => _unwoundShare = -LaneMath.Expm1(-tick.Seconds / p.BackstopUnwindTime);

    /// <summary>
    /// Settles the vault's filled orders and its profit. If it is bankrupt, the filled share of its negative equity
    /// becomes bad debt.
    /// </summary>
    public void Settle(Accounts accounts, Orders<Token> sales, Orders<Usd> purchases, ref Vec insuranceFund, int i)
    {
        Takeovers[i] = 0;
        var sold = PerpetualLiquidation.SettleOrders(
            ref Ordered[Sell, i], ref OrderedEarlier[Sell, i], sales.Fill[i], sales.Latency[i]);
        var bought = PerpetualLiquidation.SettleOrders(
            ref Ordered[Buy, i], ref OrderedEarlier[Buy, i], purchases.Fill[i], sales.Latency[i]);
        var held = Vec.Abs(Size[i]);
        var closedShare = Vec.Select(sold + bought < held, (sold + bought) / held, 1);
        var funding = accounts.Funding[i];
        var proceeds = sold * (sales.AveragePrice[i] - funding) - bought * (purchases.AveragePrice[i] - funding);
        Size[i] -= sold - bought;
        Balance[i] += proceeds;
        accounts.TakerSize[i] += sold - bought;
        accounts.TakerBalance[i] -= proceeds;
        RealiseDeficit(accounts, accounts.NetPrice(i), closedShare, ref insuranceFund, i);
    }

    /// <summary>Auto-deleverages the vault on the given paths if its equity is exhausted at the mark price.</summary>
    public void Deleverage(Accounts accounts, Mask isOpen, int i)
    {
        Deleveraged[i] = 0;
        SettleProfit(accounts, accounts.NetPrice(i), i);
        var isBankrupt = isOpen & (accounts.Waterfall.Fund[i] <= _minEquity);
        if (isBankrupt.Any)
        {
            DeleverageSide(accounts, isLong: true, isBankrupt, i);
            DeleverageSide(accounts, isLong: false, isBankrupt, i);
        }
    }

    /// <summary>Takes over positions of a cohort, if its equity is below the threshold.</summary>
    /// <param name="accounts">Accounts of the exchange.</param>
    /// <param name="row">The cohort.</param>
    /// <param name="offered">Tokens that the venue could not absorb.</param>
    /// <param name="freeFunds">Money that can still pay for negative equity. It is reduced by the amount paid.</param>
    /// <param name="insuranceFund">Balance of the insurance fund.</param>
    /// <param name="i">Index of the vector of paths.</param>
    /// <returns>The tokens taken over.</returns>
    public Vec TakeOver(Accounts accounts, int row, Vec offered, ref Vec freeFunds, ref Vec insuranceFund, int i)
    {
        ref var vaultEquity = ref accounts.Waterfall.Fund[i];
        var price = accounts.OraclePrice[i];
        var size = accounts.CohortSize[row, i];
        var held = Vec.Abs(size);
        var equity = accounts.Equity(row, accounts.NetPrice(i), i);
        var deficit = Vec.Max(-equity, 0);
        var sameSideValue = (accounts.IsLong(row) ? Size[i] : -Size[i]) * price;
        var room = (p.BackstopMaxLeverage * vaultEquity - sameSideValue)
            / (price + p.BackstopMaxLeverage * deficit / held);
        var affordable = Vec.Select(deficit > 0, held * freeFunds / deficit, held);
        var isBelowThreshold = equity < p.BackstopThreshold * maintenanceRate * held * price;
        var isEligible = (offered > 0) & isBelowThreshold & (vaultEquity > _minEquity);
        var tokens = Vec.Where(isEligible, Vec.Clamp(Vec.Min(room, affordable), 0, offered));

        var share = accounts.ShareOf(row, tokens, i);
        var value = tokens * accounts.MarketPrice(i);
        var isFalseLiquidation = accounts.IsHealthyAtMarket(row, maintenanceRate, i);
        accounts.ForcedClosures.Record(value, share * accounts.MarketEquity(row, i), isFalseLiquidation, i);
        Takeovers[i] += value;

        var quote = share * accounts.CohortBalance[row, i];
        accounts.CohortSize[row, i] -= share * size;
        accounts.CohortBalance[row, i] -= quote;
        Size[i] += share * size;
        Balance[i] += quote - share * equity;
        vaultEquity += share * Vec.Max(equity, 0);
        freeFunds = Vec.Max(freeFunds - share * deficit, 0);
        accounts.AllocateLoss(share * deficit, ref insuranceFund, i);
        return tokens;
    }

    /// <summary>Returns the worst price at which the vault sells or buys.</summary>
    public Vec LimitPrice(Vec marketPrice, bool isSale) =>
        marketPrice * (isSale ? 1 - p.BackstopMaxSlippage : 1 + p.BackstopMaxSlippage);

    /// <summary>Places the order that reduces a long or a short position, and returns its size in tokens.</summary>
    /// <param name="isLong">True to sell a long position, and false to buy a short one back.</param>
    /// <param name="capacity">Tokens that the venue can still absorb within the limit price.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public Vec Unwind(bool isLong, Vec capacity, int i)
    {
        var tokens = Vec.Clamp(capacity, 0, GetTokensToUnwind(isLong, i));
        Ordered[isLong ? Sell : Buy, i] = tokens;
        return tokens;
    }

    /// <summary>Returns the size of one side that the vault wants to close in this tick.</summary>
    public Vec GetTokensToUnwind(bool isLong, int i)
    {
        var size = UnorderedSize(isLong, i);
        return Vec.Select(size < DustSize, size, size * _unwoundShare);
    }

    /// <summary>Turns a share of the vault's negative equity at a price net of funding into bad debt.</summary>
    public void RealiseDeficit(Accounts accounts, Vec price, Vec share, ref Vec insuranceFund, int i)
    {
        var loss = share * SettleProfit(accounts, price, i);
        Balance[i] += loss;
        accounts.AllocateLoss(loss, price, ref insuranceFund, i);
    }

    /// <summary>Publishes the vault's measures, with its position valued at a price net of funding.</summary>
    public void PublishMeasures(Accounts accounts, Vec price, int i)
    {
        Exposure[i] = Vec.Abs(Size[i]) * accounts.MarketPrice(i);
        Equity[i] = Vec.Max(accounts.Waterfall.Fund[i] + (Balance[i] + Size[i] * price), 0);
        Profit[i] = Equity[i] - p.InitialBackstop;
        Loss[i] = Vec.Max(-Profit[i], 0);
    }

    /// <summary>Moves the position's profit or loss to the vault's equity, and returns the unpaid loss.</summary>
    private Vec SettleProfit(Accounts accounts, Vec price, int i)
    {
        var profit = Balance[i] + Size[i] * price;
        var settled = Vec.Max(profit, -accounts.Waterfall.Fund[i]);
        accounts.Waterfall.Fund[i] += settled;
        Balance[i] -= settled;
        return settled - profit;
    }

    private Vec UnorderedSize(bool isLong, int i) =>
        Vec.Max((isLong ? Size[i] : -Size[i]) - OrderedEarlier[isLong ? Sell : Buy, i], 0);

    private void DeleverageSide(Accounts accounts, bool isLong, Mask isBankrupt, int i)
    {
        var amount = Vec.Where(isBankrupt, UnorderedSize(isLong, i));
        if ((amount > 0).None)
        {
            return;
        }

        var bankruptcyPrice = Vec.Where(amount > 0, -Balance[i] / Size[i]);
        var closed = amount * accounts.CloseProfitablePositions(!isLong, amount, bankruptcyPrice, i);
        var share = Vec.Where(closed > 0, closed / Vec.Abs(Size[i]));
        var marketPrice = accounts.MarketPrice(i);
        var marketEquity = Balance[i] + Size[i] * (marketPrice - accounts.Funding[i]);
        accounts.RecordDeleveraging(closed * marketPrice, share * Vec.Max(-marketEquity, 0), i);
        Deleveraged[i] += closed * marketPrice;
        Balance[i] -= share * Balance[i];
        Size[i] -= share * Size[i];
    }
}
