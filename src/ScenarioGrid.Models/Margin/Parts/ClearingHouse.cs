using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>The accounts, liquidations and funds of a perpetual futures exchange with any number of markets.</summary>
/// <remarks>A tick settles earlier orders, accrues funding, collects margin calls, and then liquidates.</remarks>
[Slot(
    "gateway",
    "Service through which keepers reach the chain. Its delay and rejections slow them, and its outage stops them. "
    + "Traders and oracles do not use it. Without it, keepers reach the chain directly.")]
[Slot(
    "chain",
    "Chain on which liquidations compete for gas. Its halts stop the protocol, and its gas price and congestion "
    + "slow keepers. Its reorganisations and a theft from a rollup do not reach the accounts. Without it, "
    + "liquidations meet no congestion or halt.")]
public sealed class ClearingHouse : Part
{
    private readonly ClearingHouseParameters _p;
    private readonly OpeningBook _book;
    private readonly PerpetualMarket[] _markets;
    private readonly double[] _largerSides;
    private readonly FactorPrices _salePrices;
    private readonly double _responsiveShare;

    /// <summary>The free credit, or null if it does not count.</summary>
    private FalseGains? _falseGains;

    internal ClearingHouse(ClearingHouseParameters p, PerpetualMarket[] markets)
    {
        _p = p;
        _book = OpeningBook.Get(p);
        _markets = markets;
        _largerSides = [.. Enumerable.Range(0, markets.Length).Select(factor => _book.GetInterest(factor).LargerSide)];
        _salePrices = new FactorPrices(markets.Length);
        _responsiveShare = p.MarginMode == MarginMode.Cross ? 0 : p.ResponsiveShare.Value;
        Keepers = new Keepers(p.Keepers, "gateway.delay");
        Accounts = new Accounts(_book, markets, new CollateralToken(p, _book));
        LossAllocation = new LossAllocation(Accounts);
        Backstop = new BackstopVault(p.Backstop, Accounts, LossAllocation);
        MarginCalls = new MarginCalls(Accounts, p.MarginCallRatio);
        Liquidations = new Liquidations(p, Accounts, LossAllocation, Backstop, Keepers);
        CollateralPledges = new CollateralPledges(p.Collateral, Accounts.Collateral);
        CollateralSales = new CollateralSales(p.Collateral, Accounts, CollateralPledges, LossAllocation);
        var oracles = markets.Select(market => market.OraclePrice).Append(Accounts.Collateral.OraclePrice);
        FreeCredit = new FreeCredit([.. oracles.Select(price => Route.Parse(price.Route!).Slots[0])]);
    }

    public Keepers Keepers { get; }

    public Accounts Accounts { get; }

    public LossAllocation LossAllocation { get; }

    public BackstopVault Backstop { get; }

    public MarginCalls MarginCalls { get; }

    public Liquidations Liquidations { get; }

    public CollateralPledges CollateralPledges { get; }

    public CollateralSales CollateralSales { get; }

    public FreeCredit FreeCredit { get; }

    /// <summary>Condition that other instances read.</summary>
    public Condition Condition { get; } = new();

    /// <summary>Share of the insurance fund that is permanently lost to an external event, such as theft.</summary>
    public Lane<Fraction> ReserveLoss { get; } = Lane.StressInput<Fraction>(0);

    /// <summary>Share of the fund lost to external events before this tick.</summary>
    public Lane<Fraction> ReserveLost { get; } = Lane.State<Fraction>();

    /// <summary>Gas paid for liquidations plus the fund's external losses in this tick.</summary>
    [Outflow("usd")] public Lane<Usd> Outflow { get; } = Lane.State<Usd>();

    /// <summary>Margin that traders have posted so far, per dollar of initial positions.</summary>
    [Goal(MeasureGoal.CapitalEfficiency)]
    [Bounds(0)] public Lane<Fraction> MarginPerNotional { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>
    /// Total capital per dollar of initial positions, long and short together: the margin that traders have posted so
    /// far, plus the initial insurance fund and backstop vault.
    /// </summary>
    [Goal(MeasureGoal.CapitalEfficiency)]
    [Bounds(0)] public Lane<Fraction> CapitalPerNotional { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>Initial margin that the terms require of all accounts at the start.</summary>
    [DisplayName("required margin")] [Goal(MeasureGoal.CapitalEfficiency)]
    [Bounds(0)] public Lane<Usd> RequiredMargin { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>
    /// Value of the positions that are below their maintenance margin at the start, before any price move and before
    /// traders adapt.
    /// </summary>
    [Goal(MeasureGoal.Security)]
    [Bounds(0)] public Lane<Usd> LiquidatableAtStart { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Time during which the insurance fund holds at most 1 % of its initial balance.</summary>
    [Goal(MeasureGoal.Security)]
    [Bounds(0)] public Lane<Second> FundEmptyTime { get; } = Lane.Output<Second>(0, Aggregation.Total);

    /// <summary>The value of the longs or of the shorts at the start, whichever is larger.</summary>
    internal double LargerSide => _book.Interest.LargerSide;

    /// <inheritdoc cref="Component.GetResponseTime"/>
    internal double GetResponseTime(double blockSeconds) =>
        Math.Max(LiquidationTicks.CascadeTime, 4 * blockSeconds / _p.ClosePerBlock);

    /// <inheritdoc cref="IPositionHolder.GetNewlyLiquidatable"/>
    internal (double Liquidatable, double Total) GetNewlyLiquidatable(ClearingHouse current)
    {
        // Another oracle can start at another distance from its market.
        static double GetOracleRatio(PerpetualMarket market) => (market.OraclePrice[0] / market.GetMarketPrice(0))[0];
        var moves =
            _markets.Zip(current._markets, (after, before) => GetOracleRatio(after) / GetOracleRatio(before) - 1);

        var today = current.ValueToday();
        var newly = today.FindNewlyLiquidatable(ValueToday(), _book.ToMarketMoves([.. moves]));
        double SumValue(IEnumerable<MarginAccount> accounts) => accounts.Sum(account => today.Evaluate(account).Value);
        return (SumValue(newly), SumValue(today.Accounts));
    }

    /// <inheritdoc cref="IDepthClaimant.ClaimDepth"/>
    internal void ClaimDepth(in Tick tick, int i)
    {
        Backstop.Begin(tick);
        CheckPrices(tick, i);
        Liquidations.ClaimDepth(i);
        CollateralSales.ClaimDepth(Keepers.IsOpen(i), i);
    }

    /// <inheritdoc cref="IDepthClaimant.ConfirmClaims"/>
    internal void ConfirmClaims(int i)
    {
        foreach (var market in _markets)
        {
            market.VenueClaims.Set(market.Sales.Order[i], market.Purchases.Order[i], i);
        }

        Accounts.Collateral.Claim.Amount[i] = Accounts.Collateral.Sales.Order[i];
    }

    /// <summary>Opens the accounts and the funds.</summary>
    internal void Start(in Tick tick, int i)
    {
        Accounts.Start(i);
        for (var row = 0; row < _book.Rows.Length; row++)
        {
            var cash = Math.Max(_book.Rows[row].Equity, 0) * _p.FreeCollateralShare;
            MarginCalls.CohortCash[row, i] = Vec.Where(tick.PathUniform(row, i) < _responsiveShare, cash);
        }

        LossAllocation.InsuranceFund[i] = _p.InitialInsuranceFund;
        Backstop.Start(i);
        MarginPerNotional[i] = _book.Margin / _book.Interest.Total;
        RequiredMargin[i] = _book.RequiredMargin;
        LiquidatableAtStart[i] = _book.Liquidatable;
        CollateralPledges.Lendable[i] = _book.Dollars + _p.InitialInsuranceFund + _p.Backstop.InitialBackstop;
        CollateralPledges.Publish(isOpen: true, i);
        if (FreeCredit.Scope is not null)
        {
            _falseGains ??= new FalseGains(Accounts, CollateralPledges, FreeCredit, _book.TokenValue);
            _falseGains.Start(i);
        }
    }

    /// <summary>Advances a vector of paths by one tick.</summary>
    internal void Step(in Tick tick, int i)
    {
        LossAllocation.AdlNotional[i] = 0;
        MarginCalls.MarginAdded[i] = 0;
        Accounts.ForcedClosures.Reset(i);
        CheckPrices(tick, i);
        var takesTokens = Accounts.Collateral.IsTaken(i).Any;
        if (takesTokens)
        {
            CollateralSales.Settle(i);
        }

        if (Backstop.TakesPositions)
        {
            Backstop.Settle(i);
        }

        Outflow[i] = Liquidations.Settle(i);
        foreach (var market in _markets)
        {
            market.AccrueFunding(tick, i);
        }

        Accounts.ReadPrices(i);
        ApplyExternalLoss(i);

        var attempts = Keepers.GetAttempts(tick, i);
        var race = BorrowerRace.Create(tick, _p.ReactionDelay, Keepers, attempts, i);
        var hasLateOwners = _responsiveShare > 0 ? MarginCalls.MeetCalls(tick, Keepers.IsOpen(i), race, i) : false;
        if (Backstop.TakesPositions)
        {
            Backstop.Deleverage(Keepers.IsOpen(i), i);
        }

        Liquidations.PlaceOrders(tick, attempts, i);
        if (hasLateOwners.Any)
        {
            MarginCalls.MeetCalls(tick, hasLateOwners, race with { IsOver = true }, i);
        }

        if (takesTokens)
        {
            StepCollateral(tick, attempts, i);
        }

        Keepers.EndTick(tick, i);
        PublishMeasures(tick, i);
        Condition.HeldShare[i] = 1 - LossAllocation.Haircut[i];
    }

    /// <summary>Returns today's accounts with their collateral at this exchange's oracle and haircut.</summary>
    private MarginBook ValueToday()
    {
        var token = Accounts.Collateral;
        var weight = _book.TokenValue > 0 ? (token.GetMarginValue(0) / token.GetMarketPrice(0))[0] : 1;
        return _book.Today with { CollateralWeight = weight };
    }

    private void StepCollateral(in Tick tick, in Attempts attempts, int i)
    {
        CollateralPledges.Lend(Condition.IsOperating[i], i);
        CollateralSales.Review(Keepers.IsOpen(i) & Liquidations.DrawRounds(tick, attempts, i).Occur, i);
        CollateralSales.Send(tick, Keepers.IsOpen(i), i);
        CollateralPledges.Publish(Condition.IsOperating[i], i);
    }

    private void CheckPrices(in Tick tick, int i)
    {
        Accounts.Collateral.PriceCheck.Update(tick, i);
        Condition.IsOperating[i] = Keepers.IsOpen(i) & Accounts.Collateral.PriceCheck.IsAccepted(i);
        foreach (var market in _markets)
        {
            market.PriceCheck.Update(tick, i);
            Condition.IsOperating[i] &= market.PriceCheck.IsAccepted(i);
        }

        Accounts.ReadPrices(i);
    }

    private void ApplyExternalLoss(int i)
    {
        ref var fund = ref LossAllocation.InsuranceFund[i];
        var lostShare = Vec.Clamp(ReserveLoss[i], ReserveLost[i], 1);
        var loss = Vec.Where(lostShare > ReserveLost[i], fund * ((lostShare - ReserveLost[i]) / (1 - ReserveLost[i])));
        fund -= loss;
        Outflow[i] += loss;
        ReserveLost[i] = lostShare;
    }

    private void PublishMeasures(in Tick tick, int i)
    {
        ClearOpenLosses(i);
        var (equity, openLoss) = Accounts.PublishMeasures(i);
        openLoss += Vec.Max(-CollateralPledges.GetEquity(Accounts.MarketPrices.Collateral, i), 0);
        LossAllocation.PublishMeasures(equity, openLoss, i);
        if (_falseGains is not null)
        {
            var waterfall = LossAllocation.Waterfall;
            var peak = _falseGains.Count(tick, Condition.IsOperating[i], waterfall.BadDebt[i] + openLoss, i);
            FreeCredit.Raise(waterfall.PeakBadDebt, peak, i);
        }

        var prices = tick.IsLast ? CloseBooks(i) : Accounts.MarketPrices;
        LossAllocation.InsuranceCover.Claim(i, LossAllocation.GetTradersLoss(i));
        if (tick.IsLast || _p.Backstop.InitialBackstop > 0)
        {
            Backstop.PublishMeasures(prices, i);
        }

        for (var factor = 0; factor < _markets.Length; factor++)
        {
            var market = _markets[factor];
            var loss = market.RealisedLoss[i] + market.OpenLoss[i] + Backstop.GetLoss(factor, prices, i);
            market.LossRate[i] = _largerSides[factor] > 0 ? loss / _largerSides[factor] : 0;
        }

        var perNotional = 1 / _book.Interest.Total;
        Liquidations.Liquidated[i] += Backstop.Takeovers[i];
        MarginPerNotional[i] += MarginCalls.MarginAdded[i] * perNotional;
        CapitalPerNotional[i] =
            MarginPerNotional[i] + (_p.InitialInsuranceFund + _p.Backstop.InitialBackstop) * perNotional;
        FundEmptyTime[i] = Vec.Where(LossAllocation.InsuranceFund[i] <= 0.01 * _p.InitialInsuranceFund, tick.Seconds);
    }

    /// <summary>Realises all negative equity at the prices that forced sellers can expect, and returns them.</summary>
    private FactorPrices CloseBooks(int i)
    {
        for (var factor = 0; factor < _markets.Length; factor++)
        {
            _salePrices.Set(factor, _markets[factor].GetSaleValue(i), _markets[factor].Funding[i]);
        }

        _salePrices.Collateral = Vec.Where(Accounts.Collateral.IsTaken(i), Accounts.Collateral.GetSaleValue(i));
        ClearOpenLosses(i);
        Backstop.RealiseDeficit(_salePrices, share: 1, i);
        LossAllocation.MarkToMarket(_salePrices, i);
        CollateralSales.RealiseAttackLoss(_salePrices, where: true, i);
        LossAllocation.PublishPeaks(i);
        return _salePrices;
    }

    private void ClearOpenLosses(int i)
    {
        foreach (var market in _markets)
        {
            market.OpenLoss[i] = 0;
        }
    }
}
