using ScenarioGrid.Models.Formulas.Risk;

namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>Parameters of <see cref="BackstopVault"/>.</summary>
public sealed record BackstopVaultParameters : PartParameters, IConstrainedParameters
{
    /// <summary>
    /// Initial equity of a backstop vault. It takes over positions that the venue cannot absorb, and pays bad debt
    /// after the insurance fund. Count only the capital that these markets can use up. At Hyperliquid, that is their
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
    /// Largest value of the backstop vault's net positions after a takeover, as a multiple of its equity (assumed).
    /// With 0, the vault takes no positions and only pays bad debt.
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
/// The vault has the equity V, the net signed size x in one factor, and net positions worth G in all others. P is the
/// mark price, d the negative equity per token that it takes over, L the maximum leverage, and h the length of a tick:
/// </para>
/// <code>
/// taken over if   equity of the position &lt; backstopThreshold * its maintenance margin
/// long tokens     at most (L * V - G - x * P) / (P + L * d), and with + x * P for short tokens
/// unwound         |x| * (1 - exp(-h / backstopUnwindTime)), within backstopMaxSlippage of the market price
/// deleveraged if  V &lt;= 0, at the prices where V is 0, each the same share away from its mark price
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
/// <param name="accounts">Accounts of the exchange.</param>
/// <param name="losses">Its funds. The vault's equity is the second of them.</param>
public sealed class BackstopVault(BackstopVaultParameters p, Accounts accounts, LossAllocation losses) : Part
{
    /// <summary>Size below which the rest of a position is closed at once, instead of decaying for ever.</summary>
    private const double DustSize = 1e-15;

    /// <summary>Equity that counts as exhausted, so that rounding errors do not decide about deleveraging.</summary>
    private readonly double _minEquity = 1e-9 * p.InitialBackstop;

    private double _unwoundShare;

    /// <summary>True if the vault can hold positions.</summary>
    public bool TakesPositions { get; } = p.InitialBackstop > 0 && p.BackstopMaxLeverage > 0;

    /// <summary>Net signed size of the vault's position in each factor.</summary>
    public Lane<Token> Size { get; } = Lane.State<Token>(0, accounts.Markets.Length);

    /// <summary>Quote balance of the vault's positions, excluding funding and settled profit.</summary>
    [Balance("usd")] public Lane<Usd> Balance { get; } = Lane.State<Usd>();

    /// <summary>Net proceeds of all the vault's trades in each factor, including the equity that it received.</summary>
    public Lane<Usd> Proceeds { get; } = Lane.State<Usd>(0, accounts.Markets.Length);

    /// <summary>Sizes of the vault's sell and buy orders in the previous tick, for each factor.</summary>
    public Lane<Token> Ordered { get; } = Lane.State<Token>(0, 2 * accounts.Markets.Length);

    /// <summary>Sizes of the vault's earlier sell and buy orders that are unfilled or not yet confirmed.</summary>
    public Lane<Token> OrderedEarlier { get; } = Lane.State<Token>(0, 2 * accounts.Markets.Length);

    /// <summary>Market value of the positions that the backstop vault took over.</summary>
    [DisplayName("positions taken over by the backstop vault")]
    [Bounds(0)] public Lane<Usd> Takeovers { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Market value of the backstop vault's net positions.</summary>
    [Bounds(0)] public Lane<Usd> Exposure { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Equity of the backstop vault at the market price, or 0 if it is negative.</summary>
    [CreditLoss] [PaidFrom("backstopEquity", "adlLoss", "socialisedLoss", "unpaidLoss")]
    [Bounds(0)] public Lane<Usd> Equity { get; } = Lane.Output<Usd>(0, Aggregation.Min);

    /// <summary>
    /// Initial equity of the backstop vault less its current equity, or 0 after a gain. The vault's depositors bear
    /// this loss. The part that results from market moves is not bad debt.
    /// </summary>
    [CreditLoss] [PaidFrom("backstopEquity", "adlLoss", "socialisedLoss", "unpaidLoss")]
    [BorneBy("the backstop vault's depositors", "backstopEquity", "backstopProfit", Stake = "initialBackstop")]
    [Peak] [Loss(CountsAsLoss = false)]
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
    internal void Start(int i)
    {
        losses.Waterfall.Fund[i] = p.InitialBackstop;
        Equity[i] = p.InitialBackstop.Value;
    }

    /// <summary>Computes the values that all paths share in a tick.</summary>
    internal void Begin(in Tick tick) => _unwoundShare = -LaneMath.Expm1(-tick.Seconds / p.BackstopUnwindTime);

    /// <summary>
    /// Settles the vault's filled orders and its profit. If it is bankrupt, the filled share of its negative equity
    /// becomes bad debt.
    /// </summary>
    internal void Settle(int i)
    {
        Takeovers[i] = 0;
        var heldValue = GetGrossValue(accounts.MarkPrices, i);
        Vec closedValue = 0;
        for (var factor = 0; factor < accounts.Markets.Length; factor++)
        {
            var market = accounts.Markets[factor];
            var sold = SettleOrders(factor, isLong: true, market.Sales.Fill[i], i);
            var bought = SettleOrders(factor, isLong: false, market.Purchases.Fill[i], i);
            var received = sold * (market.Sales.AveragePrice[i] - market.Funding[i]);
            var proceeds = received - bought * (market.Purchases.AveragePrice[i] - market.Funding[i]);
            Size[factor, i] -= sold - bought;
            Balance[i] += proceeds;
            Proceeds[factor, i] += proceeds;
            market.TakerSize[i] += sold - bought;
            accounts.TakerBalance[i] -= proceeds;
            closedValue += (sold + bought) * accounts.MarkPrices.Gross[factor];
        }

        RealiseDeficit(accounts.MarkPrices, Vec.Select(closedValue < heldValue, closedValue / heldValue, 1), i);
    }

    /// <summary>Auto-deleverages the vault on the given paths if its equity is exhausted at the mark prices.</summary>
    internal void Deleverage(Mask isOpen, int i)
    {
        Deleveraged[i] = 0;
        SettleProfit(accounts.MarkPrices, i);
        var isBankrupt = isOpen & (losses.Waterfall.Fund[i] <= _minEquity);
        for (var factor = 0; factor < accounts.Markets.Length && isBankrupt.Any; factor++)
        {
            var canClose = isBankrupt & accounts.Markets[factor].PriceCheck.IsAccepted(i);
            DeleverageSide(factor, isLong: true, canClose, i);
            DeleverageSide(factor, isLong: false, canClose, i);
        }
    }

    /// <summary>Takes over part of a leg, if the equity of its row is below the threshold.</summary>
    /// <param name="leg">The leg.</param>
    /// <param name="offered">Tokens that the venue could not absorb.</param>
    /// <param name="freeFunds">Money that can still pay for negative equity. It is reduced by the amount paid.</param>
    /// <param name="i">Index of the vector of paths.</param>
    /// <returns>The tokens taken over.</returns>
    internal Vec TakeOver(int leg, Vec offered, ref Vec freeFunds, int i)
    {
        ref var vaultEquity = ref losses.Waterfall.Fund[i];
        var (factor, isLong, _) = accounts.Legs[leg];
        var price = accounts.MarkPrices.Gross[factor];
        var size = accounts.CohortSize[leg, i];
        var held = Vec.Abs(size);
        var equity = accounts.GetLegEquity(leg, accounts.MarkPrices, i);
        var deficit = Vec.Max(-equity, 0);
        var otherValue = GetGrossValue(accounts.MarkPrices, i) - Vec.Abs(Size[factor, i]) * price;
        var sameSideValue = (isLong ? Size[factor, i] : -Size[factor, i]) * price;
        var room = (p.BackstopMaxLeverage * vaultEquity - otherValue - sameSideValue)
            / (price + p.BackstopMaxLeverage * deficit / held);
        var affordable = Vec.Select(deficit > 0, held * freeFunds / deficit, held);
        var isBelowThreshold = equity < p.BackstopThreshold * accounts.Legs[leg].MaintenanceRate * held * price;
        var isEligible = (offered > 0) & isBelowThreshold & (vaultEquity > _minEquity);
        var tokens = Vec.Where(isEligible, Vec.Clamp(Vec.Min(room, affordable), 0, offered));
        if ((tokens > 0).None)
        {
            return 0;
        }

        var row = accounts.Legs[leg].Row;
        var share = accounts.ShareOf(leg, tokens, i);
        var value = tokens * accounts.MarketPrices.Gross[factor];
        var marketEquity = share * accounts.GetLegEquity(leg, accounts.MarketPrices, i);
        accounts.ForcedClosures.Record(value, marketEquity, accounts.IsHealthyAtMarket(row, i), i);
        Takeovers[i] += value;

        accounts.SeizeTokens(leg, share, i);
        var cost = share * equity - accounts.Remove(leg, share, i);
        Size[factor, i] += share * size;
        Balance[i] -= cost;
        Proceeds[factor, i] += share * Vec.Max(equity, 0) - cost;
        vaultEquity += share * Vec.Max(equity, 0);
        freeFunds = Vec.Max(freeFunds - share * deficit, 0);
        accounts.Attribute(row, share * deficit, isRealised: true, i);
        losses.Allocate(share * deficit, accounts.MarkPrices, i);
        return tokens;
    }

    /// <summary>Orders the trade that reduces one side of a factor. It uses the depth that liquidations leave.
    /// </summary>
    internal void Unwind(int factor, bool isLong, Mask canTrade, MarketOrders orders, int i)
    {
        var wanted = Vec.Where(canTrade, GetTokensToUnwind(factor, isLong, i));
        Vec tokens = 0;
        if ((wanted > 0).Any)
        {
            var limitRatio = isLong ? 1 - p.BackstopMaxSlippage : 1 + p.BackstopMaxSlippage;
            var capacity = orders.GetRemainingCapacity(accounts.MarketPrices.Gross[factor] * limitRatio, isLong, i);
            tokens = Vec.Where(wanted > 0, Vec.Clamp(capacity, 0, wanted));
        }

        Ordered[GetSide(factor, isLong), i] = tokens;
        orders.AddSteady(tokens, isSale: isLong);
    }

    /// <summary>Returns the size of one side of a factor that the vault wants to close in this tick.</summary>
    internal Vec GetTokensToUnwind(int factor, bool isLong, int i)
    {
        var size = GetUnordered(factor, isLong, i);
        return Vec.Select(size < DustSize, size, size * _unwoundShare);
    }

    /// <summary>Turns a share of the vault's negative equity into bad debt.</summary>
    internal void RealiseDeficit(FactorPrices prices, Vec share, int i)
    {
        var loss = share * SettleProfit(prices, i);
        Balance[i] += loss;
        losses.Allocate(loss, prices, i);
    }

    /// <summary>Returns the vault's loss on all its trades in a factor, or 0 after a gain.</summary>
    internal Vec GetLoss(int factor, FactorPrices prices, int i) =>
        Vec.Max(-(Proceeds[factor, i] + Size[factor, i] * prices.Net[factor]), 0);

    /// <summary>Publishes the vault's measures, with its positions valued at some prices.</summary>
    internal void PublishMeasures(FactorPrices prices, int i)
    {
        Exposure[i] = GetGrossValue(accounts.MarketPrices, i);
        Equity[i] = Vec.Max(losses.Waterfall.Fund[i] + GetUnsettledProfit(prices, i), 0);
        Profit[i] = Equity[i] - p.InitialBackstop;
        Loss[i] = Vec.Max(-Profit[i], 0);
    }

    private static int GetSide(int factor, bool isLong) => 2 * factor + (isLong ? 0 : 1);

    private Vec SettleOrders(int factor, bool isLong, Vec fill, int i)
    {
        var side = GetSide(factor, isLong);
        var latency = accounts.Markets[factor].Sales.Latency[i];
        return PerpetualLiquidation.SettleOrders(ref Ordered[side, i], ref OrderedEarlier[side, i], fill, latency);
    }

    private Vec GetGrossValue(FactorPrices prices, int i)
    {
        Vec value = 0;
        for (var factor = 0; factor < prices.Gross.Length; factor++)
        {
            value += Vec.Abs(Size[factor, i]) * prices.Gross[factor];
        }

        return value;
    }

    private Vec GetUnsettledProfit(FactorPrices prices, int i)
    {
        var profit = Balance[i];
        for (var factor = 0; factor < prices.Net.Length; factor++)
        {
            profit += Size[factor, i] * prices.Net[factor];
        }

        return profit;
    }

    /// <summary>Moves the positions' profit or loss to the vault's equity, and returns the unpaid loss.</summary>
    private Vec SettleProfit(FactorPrices prices, int i)
    {
        var profit = GetUnsettledProfit(prices, i);
        var settled = Vec.Max(profit, -losses.Waterfall.Fund[i]);
        losses.Waterfall.Fund[i] += settled;
        Balance[i] -= settled;
        return settled - profit;
    }

    private Vec GetUnordered(int factor, bool isLong, int i) =>
        Vec.Max((isLong ? Size[factor, i] : -Size[factor, i]) - OrderedEarlier[GetSide(factor, isLong), i], 0);

    private void DeleverageSide(int factor, bool isLong, Mask isBankrupt, int i)
    {
        var amount = Vec.Where(isBankrupt, GetUnordered(factor, isLong, i));
        if ((amount > 0).None)
        {
            return;
        }

        // Each position bears the vault's negative equity in proportion to its value.
        var marks = accounts.MarkPrices;
        var deficitRate = -GetUnsettledProfit(marks, i) / GetGrossValue(marks, i);
        var sign = isLong ? 1 : -1;
        var bankruptcyPrice = Vec.Where(amount > 0, marks.Net[factor] + sign * deficitRate * marks.Gross[factor]);
        var closed = amount * losses.CloseProfitablePositions(factor, !isLong, amount, bankruptcyPrice, i);

        var netMarketPrice = accounts.MarketPrices.Net[factor];
        var value = closed * accounts.MarketPrices.Gross[factor];
        losses.RecordDeleveraging(value, Vec.Max(sign * closed * (bankruptcyPrice - netMarketPrice), 0), i);
        Deleveraged[i] += value;
        Balance[i] += sign * closed * bankruptcyPrice;
        Proceeds[factor, i] += sign * closed * netMarketPrice;
        Size[factor, i] -= sign * closed;
    }
}
