using ScenarioGrid.Models.Formulas.Risk;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>The liquidation orders of an exchange: their size, their limit prices and their settlement.</summary>
/// <remarks>
/// The equations are those of the kind perpetual-margin. A pass stands for one or more of keepers' rounds. It reads
/// the health of every row first, so that a row offers the same share of all its legs.
/// </remarks>
/// <param name="p">Parameters.</param>
/// <param name="accounts">Accounts of the exchange.</param>
/// <param name="losses">Its funds.</param>
/// <param name="backstop">Its backstop vault.</param>
/// <param name="keepers">The senders of the orders.</param>
public sealed class Liquidations(
    ClearingHouseParameters p, Accounts accounts, LossAllocation losses, BackstopVault backstop, Keepers keepers)
    : Part
{
    private const int KeeperDraw = 0;

    /// <summary>Share of a position below which the part that the venue did not absorb is a rounding error.</summary>
    private const double NegligibleShare = 1e-9;

    /// <summary>
    /// The size below which a leg is left alone. Repeated partial liquidations would otherwise shrink it to subnormal
    /// numbers, on which arithmetic is many times slower.
    /// </summary>
    private const double NegligibleTokens = 1e-15;

    private readonly MarketOrders[] _orders = [.. accounts.Markets.Select(market => new MarketOrders(market))];
    private readonly RowState[] _rows = new RowState[accounts.Rows.Length];

    /// <summary>True for each side of each factor in which the present pass has a leg to liquidate.</summary>
    private readonly bool[] _hasWork = new bool[2 * accounts.Markets.Length];

    /// <summary>The liquidatable legs of the side that is being closed, with the tokens of each outcome.</summary>
    private readonly int[] _closing = new int[accounts.Rows.Length];
    private readonly Vec[] _orderSizes = new Vec[accounts.Rows.Length];
    private readonly Vec[] _adlSizes = new Vec[accounts.Rows.Length];
    private readonly Vec[] _strandedSizes = new Vec[accounts.Rows.Length];

    /// <summary>True for each row that has an order which is not settled.</summary>
    public FlagLane HasOrders { get; } = FlagLane.State(false, accounts.Rows.Length);

    /// <summary>Size of the liquidation orders whose fill price is not known yet.</summary>
    public Lane<Token> InFlight { get; } = Lane.State<Token>();

    /// <summary>
    /// Value of long and short positions that were liquidated on the venue, at their fill prices, or taken over by the
    /// backstop vault, at the market price.
    /// </summary>
    [Loss(CountsAsLoss = false)] [Bounds(0)] [CreditLoss]
    public Lane<Usd> Liquidated { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Market value of positions below their maintenance margin that were not closed in the tick.</summary>
    [CreditLoss]
    [Goal(MeasureGoal.Security)]
    [HasExposure] [Bounds(0)] public Lane<Usd> LateLiquidations { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Returns the blocks of a tick in which keepers act. Every call in a tick gives the same.</summary>
    internal static KeeperRounds DrawRounds(in Tick tick, in Attempts attempts, int i) =>
        new(attempts, tick.Uniform(KeeperDraw, i));

    /// <summary>Settles the filled part of earlier orders, and returns the gas that their fees paid for.</summary>
    internal Vec Settle(int i)
    {
        Liquidated[i] = 0;
        Vec gas = 0;
        if ((InFlight[i] > 0).None)
        {
            return gas;
        }

        Vec loss = 0;
        InFlight[i] = 0;
        for (var row = 0; row < _rows.Length; row++)
        {
            if (HasOrders[row, i].None)
            {
                continue;
            }

            HasOrders[row, i] = false;
            for (var leg = accounts.Rows[row].FirstLeg; leg < accounts.Rows[row].EndLeg; leg++)
            {
                loss += Settle(leg, ref gas, i);
                HasOrders[row, i] |= accounts.OrderedEarlier[leg, i] > 0;
            }
        }

        losses.Allocate(loss, accounts.MarkPrices, i);
        return gas;
    }

    /// <summary>Claims the depth that liquidations and the backstop vault may need in this tick.</summary>
    internal void ClaimDepth(int i)
    {
        var hasCandidates = FindCandidates(i);
        for (var factor = 0; factor < _orders.Length; factor++)
        {
            var market = accounts.Markets[factor];
            var purchases = GetTokensToClose(factor, isLong: false, hasCandidates, i) * market.Sales.Spot[i];
            market.VenueClaims.Set(GetTokensToClose(factor, isLong: true, hasCandidates, i), purchases, i);
        }
    }

    /// <summary>Sends the liquidation orders and the backstop vault's orders to the venues.</summary>
    internal void PlaceOrders(in Tick tick, in Attempts attempts, int i)
    {
        keepers.GasUsed[i] = 0;
        LateLiquidations[i] = 0;
        foreach (var orders in _orders)
        {
            orders.Begin(tick, i);
        }

        if (FindCandidates(i))
        {
            Liquidate(DrawRounds(tick, attempts, i), i);
        }

        for (var factor = 0; factor < _orders.Length; factor++)
        {
            if (backstop.TakesPositions)
            {
                var canTrade = keepers.IsOpen(i) & accounts.Markets[factor].Sales.IsUp[i];
                backstop.Unwind(factor, isLong: true, canTrade, _orders[factor], i);
                backstop.Unwind(factor, isLong: false, canTrade, _orders[factor], i);
            }

            _orders[factor].Send(tick, i);
        }
    }

    /// <summary>Finds the rows that are below their margin. Only they are liquidated in this tick.</summary>
    private bool FindCandidates(int i)
    {
        var isFound = false;
        var move = accounts.GetLargestMove(i);
        for (var row = 0; row < _rows.Length; row++)
        {
            ref var state = ref _rows[row];
            var isSafe = (move < accounts.SafeMove[row, i]).All;
            state.IsCandidate = isSafe ? false : accounts.IsBelowMargin(row, accounts.MarkPrices, i);
            if (state.IsCandidate.Any)
            {
                state.EquityChange = 0;
                state.HasAcceptedPrices = accounts.HasAcceptedPrices(row, i);
                isFound = true;
            }
        }

        return isFound;
    }

    private Vec GetTokensToClose(int factor, bool isLong, bool hasCandidates, int i)
    {
        var tokens = backstop.GetTokensToUnwind(factor, isLong, i);
        foreach (var leg in hasCandidates ? accounts.GetLegs(factor, isLong) : [])
        {
            ref var state = ref _rows[accounts.Legs[leg].Row];
            if (state.IsCandidate.Any)
            {
                tokens += Vec.Where(state.IsCandidate & state.HasAcceptedPrices, accounts.GetUnordered(leg, i));
            }
        }

        return Vec.Where(keepers.IsOpen(i) & accounts.Markets[factor].Sales.IsUp[i], tokens);
    }

    /// <summary>Settles the orders of a leg, and returns the loss in excess of the closed part's margin.</summary>
    private Vec Settle(int leg, ref Vec totalGas, int i)
    {
        var (factor, isLong, _) = accounts.Legs[leg];
        var market = accounts.Markets[factor];
        var fill = isLong ? market.Sales.Fill[i] : market.Purchases.Fill[i];
        var tokens = PerpetualLiquidation.SettleOrders(
            ref accounts.Ordered[leg, i], ref accounts.OrderedEarlier[leg, i], fill, market.Sales.Latency[i]);
        InFlight[i] += accounts.OrderedEarlier[leg, i];
        var price = isLong ? market.Sales.AveragePrice[i] : market.Purchases.AveragePrice[i];
        return (tokens > 0).Any ? Fill(leg, tokens, price, ref totalGas, i) : 0;
    }

    /// <summary>Transfers positions to takers at a fill price and returns the loss in excess of their margin.</summary>
    private Vec Fill(int leg, Vec tokens, Vec price, ref Vec totalGas, int i)
    {
        var size = accounts.CohortSize[leg, i];
        var funding = accounts.Markets[accounts.Legs[leg].Factor].Funding[i];
        var share = Vec.Min(accounts.ShareOf(leg, tokens, i), 1);
        var closed = share * size;
        var fillValue = closed * price;
        var bankruptcyValue = -(share * (accounts.GetBalance(leg, i) - size * funding));
        var fundChange = GetFundChange(leg, fillValue, bankruptcyValue, i);
        accounts.SeizeTokens(leg, share, i);
        accounts.TransferToTakers(leg, closed, fillValue - closed * funding, fundChange, i);
        Liquidated[i] += Vec.Abs(fillValue);

        var fee = Vec.Max(fundChange, 0);
        var gas = Vec.Min(fee, Vec.Abs(fillValue) * (1 / p.PositionSize) * keepers.Cost(i));
        losses.InsuranceFund[i] += fee - gas;
        totalGas += gas;
        var loss = Vec.Max(-fundChange, 0);
        accounts.Attribute(accounts.Legs[leg].Row, loss, isRealised: true, i);
        return loss;
    }

    /// <summary>
    /// Places liquidation orders on the paths where the prices are accepted, the chain and the venue are up, and the
    /// liquidation fee covers the gas. The backstop vault and deleveraging need neither the venue nor the fee.
    /// </summary>
    private void Liquidate(in KeeperRounds rounds, int i)
    {
        var pass = new Pass
        {
            IsActive = true,
            CanAct = keepers.IsOpen(i) & rounds.Occur,
            CoversGas = keepers.Cost(i) <= p.LiquidationFee * p.PositionSize,
            FundChange = -EstimatePendingLoss(i),
        };
        var remaining = rounds.Count;
        for (var index = 0; pass.IsActive.Any; index++)
        {
            var count = RoundPasses.GetRounds(index, remaining);
            pass.FreeFunds = Vec.Max(losses.InsuranceFund[i] + losses.Waterfall.Fund[i] + pass.FundChange, 0);
            pass.MaxShare = 1 - LaneMath.Pow(1 - p.ClosePerBlock, count);
            pass.Closed = 0;
            pass.Late = 0;
            ReadRows(pass, i);
            Mask awaitsDepth = false;
            for (var factor = 0; factor < _orders.Length; factor++)
            {
                pass.AwaitsVenue = false;
                _orders[factor].BeginPass(rounds, Vec.Where(pass.IsActive & index > 0, count));
                CloseSide(factor, isLong: true, ref pass, i);
                CloseSide(factor, isLong: false, ref pass, i);
                awaitsDepth |= pass.AwaitsVenue & _orders[factor].IsRefilling;
            }

            LateLiquidations[i] = Vec.Select(pass.IsActive, pass.Late, LateLiquidations[i]);
            remaining -= count;
            pass.IsActive &= (remaining > 0) & ((pass.Closed > 0) | awaitsDepth);
        }

        for (var factor = 0; factor < _orders.Length; factor++)
        {
            var value = _orders[factor].Total * accounts.MarketPrices.Gross[factor];
            InFlight[i] += _orders[factor].Total;
            keepers.GasUsed[i] += value * (p.Keepers.LiquidationGas / p.PositionSize);
        }
    }

    /// <summary>Returns the money in the fund and the vault that pending orders will need.</summary>
    private Vec EstimatePendingLoss(int i)
    {
        Vec loss = 0;
        for (var leg = 0; leg < accounts.Legs.Length && (InFlight[i] > 0).Any; leg++)
        {
            var share = accounts.ShareOf(leg, accounts.OrderedEarlier[leg, i], i);
            loss += (share > 0).Any ? share * Vec.Max(-accounts.GetLegEquity(leg, accounts.MarkPrices, i), 0) : 0;
        }

        return loss;
    }

    /// <summary>Reads the health of each row after this tick's orders so far.</summary>
    private void ReadRows(in Pass pass, int i)
    {
        Array.Clear(_hasWork);
        for (var row = 0; row < _rows.Length; row++)
        {
            ref var state = ref _rows[row];
            state.IsLiquidatable = pass.IsActive & state.IsCandidate;
            if (state.IsLiquidatable.Any)
            {
                ReadRow(row, ref state, i);
                state.CanAct = pass.CanAct & state.HasAcceptedPrices;
            }
        }
    }

    private void ReadRow(int row, ref RowState state, int i)
    {
        var (_, firstLeg, endLeg) = accounts.Rows[row];
        var equity = accounts.Evaluate(row, accounts.MarkPrices, i).Equity + state.EquityChange;
        Vec maintenance = 0;
        for (var leg = firstLeg; leg < endLeg; leg++)
        {
            maintenance += GetMaintenance(leg, GetRemainingSize(leg, i));
        }

        state.IsLiquidatable &= (equity < maintenance) & (maintenance > 0);
        state.Health = Vec.Where(state.IsLiquidatable, accounts.WithoutOwnDebt(row, equity, i) / maintenance);
        for (var leg = firstLeg; leg < endLeg && state.IsLiquidatable.Any; leg++)
        {
            _hasWork[accounts.Legs[leg].Side] = true;
        }
    }

    /// <summary>Places the orders for one side of a factor, and auto-deleverages what nobody else can take.</summary>
    private void CloseSide(int factor, bool isLong, ref Pass pass, int i)
    {
        if (!_hasWork[OpeningBook.GetSide(factor, isLong)])
        {
            return;
        }

        var ladder = _orders[factor].GetLadder(isSale: isLong, i);
        var count = 0;
        Vec orders = 0;
        foreach (var leg in accounts.GetLegs(factor, isLong))
        {
            if (_rows[accounts.Legs[leg].Row].IsLiquidatable.Any)
            {
                var (ordered, deleveraged, stranded) = CloseLeg(leg, ladder, orders, ref pass, i);
                _closing[count] = leg;
                _orderSizes[count] = ordered;
                _adlSizes[count] = deleveraged;
                _strandedSizes[count] = stranded;
                orders += ordered;
                count++;
            }
        }

        if ((orders > 0).Any)
        {
            var fillPrice = _orders[factor].Add(ladder, orders, isSale: isLong, i);
            for (var k = 0; k < count; k++)
            {
                RecordOrder(_closing[k], _orderSizes[k], fillPrice, ref pass, i);
            }
        }

        losses.Deleverage(factor, isLong, _closing.AsSpan(0, count), _adlSizes, i);
        losses.CloseAtMark(factor, isLong, _closing.AsSpan(0, count), _strandedSizes, i);
    }

    /// <summary>
    /// Offers a leg to the venue, and the backstop vault what the venue cannot absorb. It leaves to auto-deleveraging
    /// the part whose loss the funds cannot pay. The rest of a bankrupt leg that the vault cannot take is stranded.
    /// </summary>
    private Closing CloseLeg(int leg, in LiquidityLadder ladder, Vec earlierOrders, ref Pass pass, int i)
    {
        var (factor, isLong, _) = accounts.Legs[leg];
        ref readonly var state = ref _rows[accounts.Legs[leg].Row];
        var held = GetRemainingSize(leg, i);
        var isLiquidatable = state.IsLiquidatable & (held > NegligibleTokens);
        if (isLiquidatable.None)
        {
            return default;
        }

        var maintenance = GetMaintenance(leg, held);
        var equity = state.Health * maintenance;
        var canTrade = state.CanAct & pass.CoversGas & accounts.Markets[factor].Sales.IsUp[i];
        var waiting = accounts.OrderedEarlier[leg, i];
        var needed = held * Vec.Min(1 - state.Health / p.RestoredMargin, 1) - waiting;

        // The funds are reserved for the whole deficit, however little of the leg the venue can take in this pass.
        var deficit = Vec.Where(isLiquidatable & state.CanAct & (needed > 0), needed / held * Vec.Max(-equity, 0));
        var uncovered = deficit;
        pass.FreeFunds -= Waterfall.Pay(ref uncovered, pass.FreeFunds);
        var deleveraged = Vec.Where(uncovered > NegligibleShare * deficit, needed * (uncovered / deficit));
        var wanted = Vec.Where(canTrade, Vec.Min(needed - deleveraged, held * pass.MaxShare));

        var size = isLong ? held : -held;
        var limitPrice = PerpetualLiquidation.FillablePrice(
            size, size * accounts.MarkPrices.Gross[factor], maintenance, equity, maintenance, spread: p.FillSpread);
        var capacity = _orders[factor].GetCapacity(ladder, limitPrice, isSale: isLong, i) - earlierOrders;
        var ordered = Vec.Where(isLiquidatable, Vec.Max(Vec.Min(wanted, capacity), 0));
        var late = Vec.Where(isLiquidatable, Vec.Max(held - waiting - ordered - deleveraged, 0));
        var isUnabsorbed = isLiquidatable & state.CanAct & (needed - ordered - deleveraged > NegligibleShare * held);
        Vec stranded = 0;
        if (backstop.TakesPositions && isUnabsorbed.Any)
        {
            // The money set aside for tokens that were not ordered can pay for their takeover.
            var setAside = Vec.Where(deficit > 0, deficit * ((needed - ordered - deleveraged) / needed));
            var budget = pass.FreeFunds + Vec.Max(setAside, 0);
            late -= backstop.TakeOver(leg, Vec.Where(isUnabsorbed, late), ref budget, i);
            pass.FreeFunds = Vec.Min(pass.FreeFunds, budget);
            stranded = Vec.Where(isUnabsorbed & (equity < 0), late);
            late -= stranded;
        }

        accounts.RecordOrder(leg, ordered + deleveraged + stranded > 0, i);
        pass.Closed += ordered + deleveraged + stranded;
        pass.Late += late * accounts.MarketPrices.Gross[factor];
        pass.AwaitsVenue |= canTrade & (late > 0);
        return new(ordered, deleveraged, stranded);
    }

    /// <summary>Records an order, and the effect that its fill will have on the row's equity and the fund.</summary>
    private void RecordOrder(int leg, Vec tokens, Vec fillPrice, ref Pass pass, int i)
    {
        var isOrdered = tokens > 0;
        if (isOrdered.None)
        {
            return;
        }

        ref var state = ref _rows[accounts.Legs[leg].Row];
        var closed = accounts.Legs[leg].IsLong ? tokens : -tokens;
        var markValue = closed * accounts.MarkPrices.Gross[accounts.Legs[leg].Factor];
        var bankruptcyValue = markValue - state.Health * GetMaintenance(leg, tokens);
        var fundChange = GetFundChange(leg, closed * fillPrice, bankruptcyValue, i);
        state.EquityChange += Vec.Where(isOrdered, closed * fillPrice - markValue - fundChange);
        pass.FundChange += Vec.Where(isOrdered, fundChange);
        accounts.Ordered[leg, i] += tokens;
        HasOrders[accounts.Legs[leg].Row, i] |= isOrdered;
    }

    /// <summary>Returns the fee of a fill, or the negative amount that the funds pay for it.</summary>
    private Vec GetFundChange(int leg, Vec fillValue, Vec bankruptcyValue, int i)
    {
        var change = PerpetualLiquidation.InsuranceDelta(fillValue, bankruptcyValue, p.LiquidationFee);
        return accounts.WithoutOwnDebt(accounts.Legs[leg].Row, change, i);
    }

    /// <summary>Returns the unsigned size of a leg after this tick's orders so far.</summary>
    private Vec GetRemainingSize(int leg, int i)
    {
        var held = Vec.Abs(accounts.CohortSize[leg, i]);
        var remaining = held - accounts.Ordered[leg, i];
        return Vec.Where(remaining > NegligibleShare * held, remaining);
    }

    private Vec GetMaintenance(int leg, Vec tokens) =>
        tokens * accounts.MarkPrices.Gross[accounts.Legs[leg].Factor] * accounts.Legs[leg].MaintenanceRate;

    /// <summary>The state of a row in the present pass.</summary>
    private struct RowState
    {
        /// <summary>Change in the equity that the fills of this tick's earlier orders will cause.</summary>
        public Vec EquityChange;

        /// <summary>Equity divided by the maintenance margin. It is set only if the row is liquidatable.</summary>
        public Vec Health;

        /// <summary>Paths on which the row was below its maintenance margin before the first pass.</summary>
        public Mask IsCandidate;

        /// <summary>Those of them on which it still is.</summary>
        public Mask IsLiquidatable;

        /// <summary>Paths on which the exchange accepts the row's prices. It is set only for a candidate.</summary>
        public Mask HasAcceptedPrices;

        /// <summary>Paths on which keepers can liquidate the row.</summary>
        public Mask CanAct;
    }

    /// <summary>The state of the liquidations in one pass over the positions.</summary>
    private struct Pass
    {
        /// <summary>Change in the insurance fund that the fills of this tick's earlier orders will cause.</summary>
        public Vec FundChange;

        /// <summary>Money in the fund and the vault that no order or bankrupt leg will need.</summary>
        public Vec FreeFunds;

        /// <summary>Paths on which the pass takes place.</summary>
        public Mask IsActive;

        /// <summary>Paths on which keepers act.</summary>
        public Mask CanAct;

        /// <summary>Paths on which the liquidation fee covers the gas.</summary>
        public Mask CoversGas;

        /// <summary>Paths on which positions in the present factor wait for more depth.</summary>
        public Mask AwaitsVenue;

        /// <summary>Largest share of a position that may be closed.</summary>
        public Vec MaxShare;

        /// <summary>Tokens that were ordered or deleveraged.</summary>
        public Vec Closed;

        /// <summary>Market value of the liquidatable positions that remain open.</summary>
        public Vec Late;
    }

    /// <summary>The tokens of a leg to order, to deleverage, and to close at the funds' expense.</summary>
    private readonly record struct Closing(Vec Ordered, Vec Deleveraged, Vec Stranded);
}
