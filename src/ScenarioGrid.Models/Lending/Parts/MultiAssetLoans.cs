using System.Globalization;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>
/// Loans with several collaterals and debts: interest, borrowers, keepers and loss allocation. Each protocol supplies
/// its own liquidation mechanism.
/// </summary>
/// <remarks>
/// <para>
/// Each asset has a reserve of its own. The lender's funds and total losses are in units of debt. One unit is the
/// basket of the initial debts that was worth one dollar at the start. Dollar outputs use current market prices.
/// </para>
/// <para>
/// An account is frozen while the contract rejects the price of any of its assets.
/// Attackers pledge the asset under attackAsset. They borrow in all modes, best LTV first, within their debt caps.
/// </para>
/// </remarks>
[Slot(
    "chain",
    "Chain on which liquidations compete for gas. Its lenders share its block space, its halts stop the protocol, and "
    + "its gas price and congestion slow keepers. Its reorganisations and a theft from a rollup do not reach the loans "
    + "or deposits. Without it, liquidations meet no congestion or halt.")]
[Slot(
    "gateway",
    "Service through which keepers reach the chain. Its delay and rejections slow them, and its outage stops them. "
    + "Borrowers, oracles and attackers do not use it. Without it, keepers reach the chain directly.")]
[Slot(
    "oracles",
    "Oracle by which the contracts value the assets of a price factor. Its lag and errors decide loans and "
    + "liquidations, but losses are valued at the market price. Accounts with such an asset are not liquidated while "
    + "it reverts or is older than maxPriceAge.")]
[Slot(
    "routers",
    "Venue or router at which keepers trade the assets of a price factor. Its market gives their market price. "
    + "Keepers bear its fee and price impact, and make no trade that needs it while it is closed. Compound still "
    + "absorbs accounts.")]
internal sealed class MultiAssetLoans : LoanMarket
{
    private const int KeeperDraw = 0;

    /// <summary>
    /// Largest starting price of a market relative to its oracle (assumed). It allows for a token that has accrued
    /// staking rewards and is priced by the feed of its underlying token.
    /// </summary>
    private const double MaxMarketRatio = 1.5;

    private readonly Loans.Parameters _p;
    private readonly Vec[] _collateralRatios;
    private readonly PathLeg[] _initialLegs;
    private readonly bool _takesWeakest;
    private readonly bool _borrowersTrade;
    private readonly ReserveInterest _interest;

    /// <summary>For each liquidatable row, the paths on which its owners have yet to act after keepers.</summary>
    private readonly Mask[] _hasLateBorrowers;

    /// <summary>The rows that wait for their owners or for keepers, by ascending health factor.</summary>
    private readonly RowQueue _queue;

    /// <summary>The free credit, or null if it does not count.</summary>
    private MispricedLoans? _mispriced;

    /// <summary>Creates the loans of a book.</summary>
    /// <param name="p">Parameters.</param>
    /// <param name="depositors">The behaviour of depositors.</param>
    /// <param name="rules">The protocol's interest rates.</param>
    /// <param name="book">The book under the protocol's terms.</param>
    /// <param name="isDivisible">Returns true for a row whose assets can be liquidated separately.</param>
    public MultiAssetLoans(
        Loans.Parameters p, Depositors.Parameters depositors, LoanRules rules, FactorBook book,
        Predicate<BookRow> isDivisible)
        : base(
            p, rules with { Threshold = book.Sum.Total.Limit / Math.Max(book.Sum.Total.Collateral, 1) },
            [.. book.Factors.Select(factor => $"{FactorPricing.OraclesKey}.{factor}")])
    {
        _p = p;
        _collateralRatios = new Vec[book.AllFactors.Count];
        _initialLegs = PathLeg.From(book.Sum.Legs);
        _takesWeakest = rules.KeeperPriority == KeeperPriority.Weakest;
        _hasLateBorrowers = new Mask[book.Rows.Length];
        _borrowersTrade = p.Borrowers.Policy is BorrowerPolicy.Sell or BorrowerPolicy.Band;
        _queue = new RowQueue(book.Rows.Length);
        Book = book;
        KeeperBidding = new KeeperBidding(p.Liquidators);
        PriceFactors = new PriceFactors(book, p.PriceCheck);
        AssetCaps = new AssetCaps(book, Caps);
        var setups = book.Reserves.CreateSetups(book, rules, p.LoanPool.InitialUtilisation);
        AssetReserves = new AssetReserves(book.Reserves, setups, LoanPool, Caps, Frozen);
        LossRates = new LossRates(book);
        Losses = new ReserveLosses(AssetReserves, PriceFactors, LossRates, this);
        _interest = new ReserveInterest(p, book, AssetReserves, Losses, PriceFactors, LoanPool);
        RowHoldings = new RowHoldings(book, AssetReserves, isDivisible);
        BookRows = new BookRows(book, PriceFactors, AssetCaps, RowHoldings, AssetReserves);
        ReviewSchedule = new ReviewSchedule(book, watchesRises: p.Borrowers.Policy == BorrowerPolicy.Band);
        RowBorrowers = new RowBorrowers(p.Borrowers, book, BookRows, PriceFactors);
        RowShortfalls = new RowShortfalls(book, BookRows, PriceFactors, RowHoldings, AssetReserves, LossRates);
        CreditLines = new CreditLines(this);
        ReserveRuns = new ReserveRuns(depositors, this);
        Claims = new FactorClaims(this, borrowersSell: p.Borrowers.Policy == BorrowerPolicy.Sell);
    }

    /// <summary>The book under the protocol's terms.</summary>
    public FactorBook Book { get; }

    public KeeperBidding KeeperBidding { get; }

    public PriceFactors PriceFactors { get; }

    public AssetCaps AssetCaps { get; }

    public AssetReserves AssetReserves { get; }

    public ReserveRuns ReserveRuns { get; }

    public ReserveLosses Losses { get; }

    public LossRates LossRates { get; }

    public CreditLines CreditLines { get; }

    public FactorClaims Claims { get; }

    public LoanTiers LoanTiers { get; } = new();

    public RowHoldings RowHoldings { get; }

    public BookRows BookRows { get; }

    public ReviewSchedule ReviewSchedule { get; }

    public RowBorrowers RowBorrowers { get; }

    public RowShortfalls RowShortfalls { get; }

    /// <summary>Market price of the basket of initial debts that was worth one dollar at the start.</summary>
    public Lane<Number> DebtBasketPrice { get; } = Lane.State<Number>(1);

    /// <summary>Market price of the basket of initial collateral that was worth one dollar at the start.</summary>
    public Lane<Number> CollateralBasketPrice { get; } = Lane.State<Number>(1);

    public override Vec DebtUnitPrice(int i) => DebtBasketPrice[i];

    public override Mask IsUp(int i) => KeeperBidding.Keepers.IsOpen(i);

    /// <summary>Returns the amount that the lender as a whole can lend, at the book's prices.</summary>
    public Vec GetRoom(int i) => GetRoom(LoanPool.Cash[i], i);

    /// <summary>Returns the amount that the lender as a whole could lend with the given cash.</summary>
    public Vec GetRoom(Vec cash, int i) =>
        Vec.Where(!IsLendingSuspended, Caps.GetLendable(cash, _p.Caps.BorrowCap.IsNone ? 0 : GetTotalDebt(i), i));

    /// <summary>Returns the collateral that the lender as a whole still accepts, at the book's prices.</summary>
    public Vec GetSupplyRoom(int i)
    {
        var pledged = Vec.Zero;
        for (var factor = 0; factor < PriceFactors.Balances.Count; factor++)
        {
            pledged += PriceFactors.Balances[factor].Pledged[i];
        }

        return Caps.GetSupplyRoom(pledged, startPrice: 1, i);
    }

    public void Start(in Tick tick, int i)
    {
        IsLendingSuspended = false;
        PriceFactors.Start(i);
        BookRows.Start(i);
        RowBorrowers.Start(tick, i);
        AssetCaps.Start(i);
        AssetReserves.Start(i);
        PriceFactors.AttributeInitialLoss(LoanPool.BadDebtRealised[i], i);
        Losses.Start(i);
        KeeperBidding.Start(i);
        LiquidatableAtStart[i] = Book.LiquidatableDebt;
        UpdateBasketPrices(i);
        PublishBalances(isOpen: true, i);
        AssetReserves.Publish(i);
        _mispriced ??= FreeCredit.Scope is { } scope ? new MispricedLoans(this, scope) : null;
        _mispriced?.Start(i);
    }

    /// <summary>Returns the factors whose starting prices contradict each other.</summary>
    public IEnumerable<string> CheckStart()
    {
        foreach (var (index, factor) in Book.Factors.Index())
        {
            var market = PriceFactors.Markets[index];
            var oracle = market.OraclePrice.Span[0];
            var ratio = PriceFactors.MarketRatio.Row(index)[0] / (oracle * market.TokensPerUnit.Span[0]);
            if (!(oracle > 0 && ratio is >= 1 - StartingPrices.MarketTolerance and <= MaxMarketRatio))
            {
                yield return string.Create(CultureInfo.InvariantCulture,
                    $"the oracle of {factor} starts at {oracle:G9} USD, but the market of its venue at "
                    + $"{oracle * ratio:G9} USD; connect both to the same token, and use a shock to change its price");
            }
        }
    }

    /// <summary>Reads the prices of a tick and settles earlier orders. Call it first in each tick.</summary>
    public void ReadPrices(in Tick tick, int i)
    {
        PriceFactors.Begin(tick, i);
        UpdateBasketPrices(i);
    }

    /// <summary>Accrues interest, pays depositors and lends. A complete scan of the rows must follow.</summary>
    /// <inheritdoc cref="Depositors.ProcessFlows" path="/remarks"/>
    public void Begin(in Tick tick, Vec inventoryLoss, int i)
    {
        ResetMeasures(i);
        KeeperBidding.Keepers.GasUsed[i] = 0;
        RowBorrowers.Defended[i] = 0;

        Losses.BeginTick(i);
        var room = Vec.Where(PriceFactors.PriceAccepted[i], GetRoom(i));
        var debtChange = _interest.Accrue(tick, room, IsUp(i), i);
        ReserveRuns.ProcessFlows(tick, inventoryLoss, i);
        if (Book.AttackLine is { } line && ((AttackCollateral[i] > 0) | (AttackDebt[i] > 0)).Any)
        {
            CreditLines.LendToAttackers(line, i);
        }

        ReviewSchedule.Advance(PriceFactors.GetMoves(), debtChange, i);
        RowShortfalls.BeginScan();
    }

    /// <summary>
    /// Finishes the current row and moves to the next liquidatable one. Borrowers defend their positions on the way.
    /// </summary>
    /// <returns>False if no liquidatable row remains.</returns>
    public bool MoveToNextLiquidatable(in Tick tick, ref RowScan scan, int i)
    {
        ref var position = ref scan.Position;
        if (position.Row is not null)
        {
            LetBorrowersAct(ref scan, _hasLateBorrowers[position.Index] & position.IsDue, i);
            _hasLateBorrowers[position.Index] &= !position.IsDue;
            FinishRow(position, i);
        }
        else if (_borrowersTrade)
        {
            LetBorrowersTrade(tick, ref scan, i);
        }

        if (!(_takesWeakest ? FindWeakest(tick, ref scan, i) : FindLiquidatable(tick, ref scan, i)))
        {
            return false;
        }

        Prepare(tick, ref scan, i);
        scan.CanLiquidate = scan.KeepersAct & PriceFactors.AreAccepted(position.Legs, i);
        return true;
    }

    /// <summary>Examines all remaining rows, and moves to the row that keepers take next on some paths.</summary>
    private bool FindWeakest(in Tick tick, ref RowScan scan, int i)
    {
        ref var position = ref scan.Position;
        while (FindLiquidatable(tick, ref scan, i))
        {
            var isAttacker = position.Index == 0 && Book.AttackAsset >= 0;
            var key = isAttacker ? 0 : position.Limit / position.Debt;
            _queue.Enqueue(position.Index, key, position.IsLiquidatable);
            position.IsDue &= !position.IsLiquidatable;
            FinishRow(position, i);
        }

        if (!_queue.TryDequeue(out var row, out position.IsDue))
        {
            return false;
        }

        BookRows.Load(ref position, row, i);
        return true;
    }

    /// <summary>Lets borrowers act, in the order of the book, up to the next row that stays liquidatable.</summary>
    private bool FindLiquidatable(in Tick tick, ref RowScan scan, int i)
    {
        ref var position = ref scan.Position;
        for (var row = ReviewSchedule.FindDue(scan.NextRow, i); row >= 0; row = ReviewSchedule.FindDue(row + 1, i))
        {
            BookRows.Load(ref position, row, i);
            position.IsDue = ReviewSchedule.IsDue(row, i);
            if (!_borrowersTrade && RowBorrowers.WantsToAct(position, i) is { Any: true } wantsToAct)
            {
                RaceKeepers(tick, ref scan, wantsToAct, i);
            }

            if (position.IsLiquidatable.Any)
            {
                scan.NextRow = row + 1;
                return true;
            }

            FinishRow(position, i);
        }

        scan.NextRow = Book.Rows.Length;
        return false;
    }

    /// <summary>Lets borrowers that compete with keepers for the venues act before them, the weakest first.</summary>
    private void LetBorrowersTrade(in Tick tick, ref RowScan scan, int i)
    {
        ref var position = ref scan.Position;
        scan.NextRow = Book.Rows.Length;
        for (var row = ReviewSchedule.FindDue(0, i); row >= 0; row = ReviewSchedule.FindDue(row + 1, i))
        {
            BookRows.Load(ref position, row, i);
            position.IsDue = ReviewSchedule.IsDue(row, i);
            var wantsToAct = RowBorrowers.WantsToAct(position, i);
            if ((wantsToAct | position.IsLiquidatable) is { Any: true } staysDue)
            {
                _queue.Enqueue(row, position.Limit / position.Debt, wantsToAct);
                scan.NextRow = Math.Min(scan.NextRow, row);
                position.IsDue &= !staysDue;
            }

            FinishRow(position, i);
        }

        while (_queue.TryDequeue(out var row, out position.IsDue))
        {
            BookRows.Load(ref position, row, i);
            RaceKeepers(tick, ref scan, position.IsDue, i);
        }
    }

    /// <summary>Lets the owners of the current row act, or records that they are slower than keepers.</summary>
    private void RaceKeepers(in Tick tick, ref RowScan scan, Mask wantsToAct, int i)
    {
        Prepare(tick, ref scan, i);
        var row = scan.Position.Index;
        var canAct = wantsToAct & IsUp(i) & PriceFactors.AreAccepted(scan.Position.Legs, i);
        var (now, later) = scan.Race.Decide(RowBorrowers.DrawReaction(tick, row, i), scan.Position.IsLiquidatable);
        _hasLateBorrowers[row] |= canAct & later;
        LetBorrowersAct(ref scan, canAct & now, i);
    }

    /// <summary>Determines, once per tick, whether keepers act and what capital and block space they have.</summary>
    public void Prepare(in Tick tick, ref RowScan scan, int i)
    {
        if (scan.IsPrepared)
        {
            return;
        }

        var keepers = KeeperBidding.Keepers;
        scan.IsPrepared = true;
        scan.Rounds = KeeperBidding.DrawRounds(tick, KeeperDraw, i);
        scan.KeepersAct = IsUp(i) & scan.Rounds.Occur;
        if (_p.Borrowers.Policy != BorrowerPolicy.Passive)
        {
            scan.Race = BorrowerRace.Create(tick, _p.Borrowers.ReactionDelay, keepers, scan.Rounds.Attempts, i);
        }

        PriceFactors.ReadVenues(tick, ref scan, _p.Liquidators.KeeperCapital, i);
        scan.RoundCapacity = KeeperBidding.BlockSpace.GetRoundCapacity(i);
        scan.BlockCapacity = scan.Rounds.Count * scan.RoundCapacity;
        scan.GasCost = keepers.Cost(i);
    }

    /// <summary>Records the block space and the gas of a number of liquidations.</summary>
    public void RecordTransactions(ref RowScan scan, Vec transactions, int i)
    {
        scan.BlockCapacity = Vec.Max(scan.BlockCapacity - transactions, 0);
        KeeperBidding.Keepers.GasUsed[i] += transactions * _p.Liquidators.Keepers.LiquidationGas;
    }

    /// <summary>Liquidates a share of the accounts of the current row, and records the measures and the loss.</summary>
    /// <param name="position">The row.</param>
    /// <param name="share">The share of the accounts.</param>
    /// <param name="closed">The collateral that is seized and the debt that is closed.</param>
    /// <param name="selection">The assets that the legs of <paramref name="closed"/> consist of.</param>
    /// <param name="badDebt">The part of the closed debt that is lost, in dollars. Its assets must be pending.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public void RecordLiquidation(
        ref RowPosition position, Vec share, in Exchange closed, HoldingSelection selection, Vec badDebt, int i)
    {
        var (unitValue, unitDebt) = PriceFactors.GetMarketValues(closed.Legs, i);
        var closedDebt = closed.Debt * unitDebt;
        var isAttacker = position.Index == 0 && Book.AttackAsset >= 0;
        var (rowValue, rowDebt) = PriceFactors.GetMarketValues(position.Legs, i);
        var owed = position.DebtShare * rowDebt;
        var isHealthyAtMarket = position.CollateralShare * PriceFactors.GetMarketLimit(position.Legs, i) >= owed;
        ref var accounts = ref BookRows.RowAccounts[position.Index, i];
        var equity = Vec.Select(accounts > 1, share, 1) * Vec.Max(position.CollateralShare * rowValue - owed, 0);
        Liquidated[i] += closedDebt;
        LiquidatedShare[i] += closed.Debt * (PathLeg.SumDebt(closed.Legs) / _p.Borrowers.Debt);
        FalseLiquidations[i] += Vec.Where(isHealthyAtMarket & !isAttacker, closedDebt);
        BonusPaid[i] += Vec.Min(closed.Collateral * unitValue - (closedDebt - badDebt), equity);
        PriceFactors.Attribute(closed.Legs, closedDebt, badDebt, i);
        LossRates.RecordBacked(position.Row, badDebt, i);
        if (isAttacker)
        {
            AttackBadDebt[i] += Vec.Max(badDebt, closedDebt - closed.Collateral * unitValue);
        }

        var closesAccounts = closed.Debt >= share * position.DebtShare;
        accounts = Vec.Max(accounts - Vec.Where(closesAccounts, share * accounts), 1);
        BookRows.Close(ref position, closed, selection, i);
        RealiseLoss(badDebt / DebtBasketPrice[i], i);
    }

    /// <summary>Lets keepers carry out an exchange at the venues.</summary>
    /// <param name="scan">The scan, with keepers' capital.</param>
    /// <param name="exchange">The collateral that keepers receive and the borrowed tokens that they pay.</param>
    /// <param name="gas">Their gas cost in dollars.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public void SettleWithKeepers(ref RowScan scan, in Exchange exchange, Vec gas, int i)
    {
        var paid = exchange.Debt * PriceFactors.GetMarketValues(exchange.Legs, i).Debt;
        scan.Capital = Vec.Max(scan.Capital - paid, 0);
        PriceFactors.TradeForKeepers(exchange, paid * _p.Liquidators.FlashFee + gas, i);
    }

    /// <summary>Ends a tick, sends its orders and publishes the market's measures.</summary>
    /// <remarks>
    /// <paramref name="inventoryLoss"/> is the unrealised loss, in units of debt, on seized collateral that the
    /// protocol holds. It counts towards the peak in every tick, and as bad debt in the last.
    /// </remarks>
    public void End(in Tick tick, Vec inventoryLoss, int i)
    {
        PriceFactors.End(tick, i);
        KeeperBidding.EndTick(tick, i);
        PublishLosses(tick, PublishBalances(IsUp(i) & !IsLendingSuspended, i) + AssetReserves.UnlistedDebt[i], i);

        // In the last tick, the loss rates already include the loss on the inventory.
        var openInventoryLoss = inventoryLoss * DebtBasketPrice[i];
        var shortfall = RowShortfalls.EndScan(tick.IsLast ? 0 : openInventoryLoss, i);
        var waterfall = LoanPool.Waterfall;
        waterfall.RecordPeak(shortfall + openInventoryLoss, i);
        if (_mispriced is not null)
        {
            var loss = _mispriced.Count(tick, waterfall.BadDebt[i] + shortfall + openInventoryLoss, i);
            FreeCredit.Raise(waterfall.PeakBadDebt, loss, i);
        }

        AssetReserves.Publish(i);
        ApplyFreeze(Book.FrozenCapitalEfficiency, i);
        if (tick.IsLast)
        {
            MarkToMarket(inventoryLoss, i);
        }

        LoanPool.PublishCover(DebtBasketPrice[i], CollateralBasketPrice[i], i);
        AssetReserves.PublishHaircuts(i);
        PublishCondition(IsUp(i) & PriceFactors.PriceAccepted[i], i);
        if (tick.IsLast)
        {
            Losses.PublishPeaks(CollateralBasketPrice[i], i);
        }
    }

    protected override void AllocateLoss(Vec loss, int i) => Losses.Allocate(loss, CollateralBasketPrice[i], i);

    private void FinishRow(in RowPosition position, int i)
    {
        RowShortfalls.Add(position, i);
        ReviewSchedule.Schedule(position, RowBorrowers.GetSlack(position, i), i);
    }

    private void UpdateBasketPrices(int i)
    {
        var (collateral, debt) = PriceFactors.GetMarketValues(_initialLegs, i);
        var total = Book.Sum.Total;
        CollateralBasketPrice[i] = total.Collateral > 0 ? collateral * (1 / total.Collateral) : 1;
        DebtBasketPrice[i] = debt * (1 / total.Debt);
    }

    /// <summary>Returns the debt of accounts and attackers at the book's prices.</summary>
    private Vec GetTotalDebt(int i)
    {
        var debt = Vec.Zero;
        for (var factor = 0; factor < PriceFactors.Balances.Count; factor++)
        {
            debt += PriceFactors.Balances[factor].Owed[i];
        }

        return Vec.Max(debt, 0);
    }

    /// <summary>Returns the multiple of a row's initial collateral that the supply caps allow it to add.</summary>
    private Vec GetMaxDeposit(BookRow row, int i) =>
        AssetCaps.LimitSupply(row, GetSupplyRoom(i) / row.Total.Collateral, i);

    private void LetBorrowersAct(ref RowScan scan, Mask acts, int i)
    {
        ref var position = ref scan.Position;
        var row = position.Row;
        if (acts.None)
        {
            return;
        }

        var maxDeposit = _p.Caps.BlocksTopUps || AssetCaps.BlocksTopUps(row) ? 0 : GetMaxDeposit(row, i);
        maxDeposit = Vec.Where(!AssetReserves.HasFrozenCollateral(row, i), maxDeposit);
        var maxLoan = GetRoom(i) / PathLeg.SumDebt(position.Legs);
        RowBorrowers.Releverage(ref position, acts, maxDeposit, maxLoan, i);
        RowBorrowers.Defend(ref position, acts, maxDeposit, i);
    }

    /// <summary>Publishes the debt, the collateral and the terms on offer, and returns the debt in units.</summary>
    private Vec PublishBalances(Mask isOpen, int i)
    {
        var factors = PriceFactors;
        var pledged = Vec.Zero;
        var collateralValue = Vec.Zero;
        var debt = Vec.Zero;
        var debtValue = Vec.Zero;
        for (var factor = 0; factor < factors.Balances.Count; factor++)
        {
            var balance = factors.Balances[factor];
            var ratio = factors.MarketRatio[factor, i];
            pledged += balance.Pledged[i];
            debt += balance.Owed[i];
            collateralValue += balance.Pledged[i] * ratio;
            debtValue += balance.Owed[i] * ratio;
        }

        Debt[i] = Vec.Max(debtValue, 0);
        CollateralMeasures.PublishValue(Vec.Max(collateralValue, 0), Debt[i], i);
        CapitalEfficiency[i] = Vec.Where(isOpen & factors.PriceAccepted[i], Book.CapitalEfficiency);
        Caps.Publish(pledged, startPrice: 1, lendable: 0, i);
        CollateralMeasures.OraclePremiumRatio[i] = Vec.Where(isOpen, factors.HighestPremiumRatio[i]);
        BorrowLimit[i] = CapitalEfficiency[i];
        if (Book.AttackLine is { } line)
        {
            var market = factors.Markets[Book.GetFactor(line.Collateral)];
            var tokensPerUnit = market.TokensPerUnit[i];
            PledgePrice[i] = market.OraclePrice[i];
            var (loanToValue, dollars) = CreditLines.PublishAttackTerms(line, LoanTiers, i);
            BorrowLimit[i] = Vec.Where(isOpen, loanToValue);
            Caps.SupplyRoom[i] = GetMaxDeposit(Book.Rows[line.Row], i) * tokensPerUnit;
            Caps.Lendable[i] = dollars;
        }

        return Vec.Max(debt, 0);
    }

    /// <summary>Values open positions at the end of the run, as if the venues had refilled.</summary>
    private void MarkToMarket(Vec inventoryLoss, int i)
    {
        for (var factor = 0; factor < _collateralRatios.Length; factor++)
        {
            _collateralRatios[factor] = PriceFactors.GetRefilledRatio(factor, i);
        }

        var loss = Vec.Zero;
        for (var row = 0; row < Book.Rows.Length; row++)
        {
            var shortfall = BookRows.GetShortfall(row, _collateralRatios, i, Losses.Pending);
            if ((shortfall > 0).Any)
            {
                loss += shortfall;
                AttackBadDebt[i] += row == 0 && Book.AttackAsset >= 0 ? shortfall : 0;
                PriceFactors.Attribute(RowHoldings.GetLegs(row, i), liquidated: 0, shortfall, i);
                LossRates.RecordBacked(Book.Rows[row], shortfall, i);
            }
        }

        Losses.Pending[Book.MainDebtAsset] += inventoryLoss;
        RecordUnrealisedLoss(loss / DebtBasketPrice[i] + inventoryLoss, i);
    }
}
