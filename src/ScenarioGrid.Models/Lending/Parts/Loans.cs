using System.Runtime.CompilerServices;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>
/// Loans against a single collateral token: interest, borrowers, liquidators and loss allocation. Each protocol
/// supplies its own liquidation mechanism.
/// </summary>
/// <remarks>
/// <code>
/// change in debt per year = -rateElasticity * (borrow rate - externalRate) * debt, limited by the available cash
/// </code>
/// <para>
/// If the slot <c>borrowed</c> names the borrowed token, debts, cash and deposits are measured in units of that token,
/// scaled so that one unit is initially worth one dollar. The collateral is priced in this unit of debt, so a rise in
/// the borrowed token triggers liquidations just as a fall in the collateral does. Dollar outputs use the current
/// price.
/// </para>
/// </remarks>
[Slot(
    "oracle",
    "Oracle by which the contracts value the collateral. Its lag and errors decide loans and liquidations, but "
    + "losses are valued at the market price. Both stop while it reverts or is older than maxPriceAge. Otherwise a "
    + "paused oracle's last price is used.")]
[Slot(
    "router",
    "Venue or router at which seized collateral is sold. Its market is that of the collateral, so a depeg passes "
    + "here. Keepers bear its fee and price impact. While it is closed, they buy no collateral, which stops the "
    + "liquidations of cdp-lending. The other lenders still seize collateral.")]
[Slot(
    "borrowed",
    "Market of the borrowed token. Its price values the debt at once, without the lag of an oracle, and keepers "
    + "buy it without price impact. Maker and Liquity value their own coin at one dollar, so there it changes only "
    + "keepers' costs. Without it, the debt is in dollars.",
    IsMarket = true)]
[SkipLocalsInit]
public sealed class Loans(Loans.Parameters p, LoanRules rules) : LoanMarket(p, rules, ["oracle"])
{
    /// <summary>First random draw number that is free for the protocol's use.</summary>
    public const int FirstProtocolDraw = 1000;

    private const int KeeperDraw = 0;

    /// <summary>A share that exceeds the rounding error of a sum of loans.</summary>
    private const double RoundingError = 1e-12;

    // Values of Position.Number.
    private const int AttackerNumber = 1;
    private const int FirstCohortNumber = 2;

    private readonly Parameters _p = p;
    private readonly LoanRules _rules = rules;
    private readonly double _initialReallocatable = p.Pair?.Debt.Reallocatable * p.Pair?.Debt.Price ?? 0;

    /// <summary>Paths of the vector that is being advanced on which borrowers act after keepers.</summary>
    private Mask _hasLateBorrowers;

    private BorrowerRace _race;

    /// <summary>True if free credit counts, and no limit accepts the failure of the collateral.</summary>
    private bool _countsCredit;

    public sealed record Parameters : PartParameters
    {
        /// <summary>
        /// Interest rate available elsewhere. At this rate borrowers neither add nor repay debt (assumed).
        /// </summary>
        [Bounds(0, 2)] public Quantity<PerYear> ExternalRate { get; init; } = new(0.04);

        /// <summary>
        /// Relative change in debt per year and per unit of difference from the external rate (assumed).
        /// </summary>
        [Bounds(0, 100)] public Quantity<Number> RateElasticity { get; init; } = new(1);

        public Borrowers.Parameters Borrowers { get; init; } = new();

        public Liquidators.Parameters Liquidators { get; init; } = new();

        public LoanPool.Parameters LoanPool { get; init; } = new();

        public Caps.Parameters Caps { get; init; } = new();

        public PriceCheckParameters PriceCheck { get; init; } = new();

        /// <summary>The values of the parameters of the book's assets.</summary>
        public AddedParameters AssetSettings { get; init; } = AddedParameters.None;

        /// <summary>
        /// The book of positions if each of its factors has an oracle and a venue, and otherwise null.
        /// </summary>
        internal PositionBook? PricedBook => Borrowers.Positions is { Pricing: not null } book ? book : null;

        /// <summary>The book of positions, or null if there is none or it has several pairs.</summary>
        internal PairBook? Pair => PairBook.Find(Borrowers.Positions);
    }

    public Borrowers Borrowers { get; } = new(p.Borrowers, rules);

    public Liquidators Liquidators { get; } = new(p.Liquidators);

    public Valuation Valuation { get; } = new();

    public PriceCheck PriceCheck { get; } = new(p.PriceCheck);

    /// <summary>Price at which the protocol values collateral.</summary>
    public Lane<UsdPerToken> OraclePrice { get; } = Lane.Input<UsdPerToken>("oracle.price");

    /// <summary>Price that the oracle will publish next, or 0 if it does not announce its prices.</summary>
    public Lane<UsdPerToken> NextOraclePrice { get; } = Lane.Input<UsdPerToken>("oracle.nextPrice?", fallback: 0);

    /// <summary>Amount that borrowers' bots spend on collateral in this tick.</summary>
    public Lane<Usd> Buy { get; } = Lane.Push<Usd>("router.buy");

    /// <summary>Collateral of the attacker.</summary>
    [Balance("base")] public Lane<Token> AttackerCollateral { get; } = Lane.State<Token>();

    /// <summary>Debt of the attacker.</summary>
    public Lane<Usd> AttackerDebt { get; } = Lane.State<Usd>();

    /// <summary>Origination fee rate. The fee is added to the debt on top of the amount lent.</summary>
    public Lane<Fraction> LoanFee { get; } = Lane.State<Fraction>();

    /// <summary>Initial market price of the collateral.</summary>
    public Lane<UsdPerToken> InitialPrice { get; } = Lane.State<UsdPerToken>();

    /// <summary>Collateral that is not lent out, before this tick. It is tracked only if it is limited.</summary>
    public Lane<Token> UnlentCollateral { get; } = Lane.State<Token>();

    /// <summary>Amount that attackers can still have vaults move into the pool, in units of debt.</summary>
    public Lane<Usd> Reallocatable { get; } = Lane.State<Usd>();

    /// <summary>Collateral pledged this tick.</summary>
    [Inflow("base")] public Lane<Token> BaseIn { get; } = Lane.State<Token>();

    /// <summary>Collateral seized by keepers or sold by bots this tick.</summary>
    [Outflow("base")] public Lane<Token> BaseOut { get; } = Lane.State<Token>();

    /// <summary>
    /// Returns the protocol's dollar price for a unit of debt. It is always 1 if the protocol mints the token.
    /// </summary>
    public override Vec DebtUnitPrice(int i) => _rules.MintsBorrowedToken ? 1 : Liquidators.DebtCost(i);

    /// <summary>Returns the oracle price of the collateral in units of debt.</summary>
    public Vec Price(int i) => OraclePrice[i] / DebtUnitPrice(i);

    /// <summary>Returns the market price of the collateral in dollars.</summary>
    public Vec MarketPrice(int i) => Valuation.MarketPrice(OraclePrice[i], i);

    /// <summary>Returns the dollars per token that a forced seller of collateral can expect.</summary>
    /// <remarks>It is at most the market price, because a premium on the venue would vanish with the first sales.
    /// </remarks>
    public Vec SaleValue(int i) => Vec.Min(Valuation.SaleValue(Liquidators.Sales, OraclePrice[i], i), MarketPrice(i));

    /// <summary>Returns the dollars per token at which unsold collateral is valued.</summary>
    public Vec RefilledValue(int i) => Valuation.RefilledValue(Liquidators.Sales, OraclePrice[i], i);

    /// <summary>Returns the total debt of borrowers and attackers.</summary>
    public Vec TotalDebt(int i) => Borrowers.BorrowersDebt[i] + AttackerDebt[i];

    /// <summary>Returns the tokens that borrowers and attackers have pledged.</summary>
    public Vec TotalCollateral(int i) => Borrowers.Collateral[i] + AttackerCollateral[i];

    /// <summary>Returns the paths on which borrowing, defending positions and liquidating are possible.</summary>
    public Mask IsOpen(int i) => PriceCheck.IsAccepted(i) & Liquidators.Keepers.IsOpen(i);

    /// <summary>Returns the tokens of collateral that the protocol can pay out now. The rest is lent out.</summary>
    public Vec GetCollateralCash(int i) =>
        LendsCollateral ? Vec.Max(UnlentCollateral[i] + BaseIn[i] - BaseOut[i], 0) : double.PositiveInfinity;

    /// <summary>Debt of all borrowers at the start, in dollars.</summary>
    internal double InitialDebt => _p.Borrowers.Debt;

    private bool LendsCollateral => _rules.CollateralCash < Quantity.None;

    public void Start(in Tick tick, int i)
    {
        IsLendingSuspended = false;
        if (!_rules.MintsBorrowedToken)
        {
            Liquidators.InitialDebtPrice[i] = Liquidators.DebtPrice[i];
        }

        Borrowers.Start(tick, Price(i), i);
        LiquidatableAtStart[i] = Borrowers.GetLiquidatableDebt(Price(i), recoveryRatio: 0, i);
        LoanPool.Start(i);
        Reallocatable[i] = _initialReallocatable;
        InitialPrice[i] = MarketPrice(i);
        UnlentCollateral[i] = LendsCollateral ? _rules.CollateralCash / InitialPrice[i] : 0;
        Liquidators.KeeperBidding.Start(i);
        Debt[i] = _p.Borrowers.Debt;
        CollateralMeasures.PublishValue(Borrowers.Collateral[i] * InitialPrice[i], Debt[i], i);
        BorrowLimit[i] = GetOfferedLtv(i) / (1 + LoanFee[i]);
        CapitalEfficiency[i] = BorrowLimit[i];
        Caps.Publish(TotalCollateral(i), InitialPrice[i], LendableToAttackers(i) * DebtUnitPrice(i), i);
        if (FreeCredit.Scope is { } scope)
        {
            _countsCredit = _p.Pair is not { } book || !scope.AcceptedAssets.Contains(book.Collateral.Name);
            FreeCredit.Start(oracle: 0, InitialPrice[i], i);
        }
    }

    /// <summary>Applies these rules to the initial borrowers of another configuration.</summary>
    /// <param name="current">The loans of that configuration.</param>
    /// <param name="recoveryRatio">Collateral ratio below which healthy positions are also liquidatable, or 0.</param>
    /// <param name="currentRecoveryRatio">The same ratio under the rules of <paramref name="current"/>.</param>
    /// <returns>See <see cref="IPositionHolder.GetNewlyLiquidatable"/>.</returns>
    public (double Liquidatable, double Total) GetNewlyLiquidatable(
        Loans current, Vec recoveryRatio = default, Vec currentRecoveryRatio = default)
    {
        var price = GetPriceInMarketOf(current);
        if (!current.Borrowers.HasBook)
        {
            var ratio = Math.Max(1 / _rules.Threshold, recoveryRatio[0]) * (current.Price(0) / price)[0];
            var currentRatio = Math.Max(1 / current._rules.Threshold, currentRecoveryRatio[0]);
            var added = current.Borrowers.GetSyntheticDebtBelow(ratio)
                - current.Borrowers.GetSyntheticDebtBelow(currentRatio);
            return (Math.Max(0, added), current.Debt[0][0]);
        }

        var liquidatable = Vec.Zero;
        for (var row = 0; row < current.Borrowers.Rows; row++)
        {
            var (collateral, debt, _) = current.Borrowers.GetCohort(row, 0);
            var before = current._rules.IsLiquidatable(collateral * current.Price(0), debt, currentRecoveryRatio);
            liquidatable += Vec.Where(_rules.IsLiquidatable(collateral * price, debt, recoveryRatio) & !before, debt);
        }

        return (liquidatable[0], current.Debt[0][0]);
    }

    /// <summary>
    /// Returns the initial price, in units of debt, that this lender's oracle would report in the market of another
    /// configuration.
    /// </summary>
    public Vec GetPriceInMarketOf(Loans other) => Price(0) * (other.InitialPrice[0] / InitialPrice[0]);

    /// <summary>Returns the initial inputs that contradict the book of positions or the borrowers' behaviour.</summary>
    public IEnumerable<string> CheckStart()
    {
        var errors = _p.Pair is { } book ? CheckStartingPrices(book) : [];
        return _p.Borrowers.AnticipatesOracle && NextOraclePrice.Span[0] <= 0
            ? errors.Append("anticipatesOracle is true, but the oracle does not announce its next price; use a "
                + "push-feed with osmDelay, or remove anticipatesOracle")
            : errors;
    }

    private IEnumerable<string> CheckStartingPrices(PairBook book)
    {
        const double Tolerance = StartingPrices.OracleTolerance;
        var oracle = StartingPrices.Check("the oracle", OraclePrice.Span[0], book.Collateral, Tolerance);
        var market = StartingPrices.Check(
            "the venue's market", InitialPrice.Span[0], book.Collateral, StartingPrices.MarketTolerance);

        // Without the slot 'borrowed', the debt keeps its dollar value.
        var debtPrice = Liquidators.DebtPrice.Span[0];
        var isDollarDebt = debtPrice == 1 && book.Debt.Factor == BookAsset.DollarFactor;
        var source = $"the slot 'borrowed', which must name the market of {book.Debt.Name},";
        var debt = _rules.MintsBorrowedToken || isDollarDebt
            ? []
            : StartingPrices.Check(source, debtPrice, book.Debt, Tolerance);
        return oracle.Concat(market).Concat(debt);
    }

    /// <summary>Returns the price, in units of debt, at which borrowers judge their health.</summary>
    private Vec MonitoredPrice(int i) =>
        _p.Borrowers.AnticipatesOracle ? Vec.Min(OraclePrice[i], NextOraclePrice[i]) / DebtUnitPrice(i) : Price(i);

    /// <summary>Returns the collateral of attackers and borrowers that is liquidatable at this tick's price.</summary>
    public Vec GetLiquidatableCollateral(int i)
    {
        var limitPerToken = Price(i) * _rules.Threshold;
        var tokens = Vec.Where(AttackerCollateral[i] * limitPerToken < AttackerDebt[i], AttackerCollateral[i]);
        for (var row = 0; row < Borrowers.Rows && IsWeakerThan(1, row, Price(i), i) is { Any: true } isWeak; row++)
        {
            tokens += Vec.Where(isWeak, Borrowers.CohortCollateral[row, i]);
        }

        return tokens;
    }

    /// <summary>Claims the venue's depth for keepers' sales, and for borrowers who sell to defend a position.</summary>
    /// <param name="tick">The tick.</param>
    /// <param name="offered">Tokens that keepers can acquire while the protocol accepts the oracle's price.</param>
    /// <param name="auctioned">Tokens that they can acquire regardless of the oracle.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public void ClaimDepth(in Tick tick, Vec offered, Vec auctioned, int i)
    {
        PriceCheck.Update(tick, i);
        var defending = _p.Borrowers.Policy == BorrowerPolicy.Sell ? GetSellersCollateral(i) : 0;
        Liquidators.ClaimSales(Vec.Where(IsOpen(i), offered + defending) + Vec.Where(IsUp(i), auctioned), i);
    }

    /// <summary>
    /// Claims block space for the positions that are liquidatable. Call it after <see cref="ClaimDepth"/>.
    /// </summary>
    /// <param name="tick">The tick.</param>
    /// <param name="recoveryRatio">Collateral ratio below which healthy positions are also liquidatable, or 0.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public void ClaimBlockSpace(in Tick tick, Vec recoveryRatio, int i)
    {
        var price = Price(i);
        var health = Vec.Max(recoveryRatio * _rules.Threshold, 1);
        var isAttackerWeak = AttackerCollateral[i] * price * _rules.Threshold < AttackerDebt[i] * health;
        var positions = Vec.Where(isAttackerWeak, AttackerDebt[i] / AttackerPositionSize(i));
        for (var row = 0; row < Borrowers.Rows && IsWeakerThan(health, row, price, i) is { Any: true } isWeak; row++)
        {
            var (collateral, debt, size) = Borrowers.GetCohort(row, i);
            positions += Vec.Where(isWeak & (collateral > 0), debt / size);
        }

        Liquidators.KeeperBidding.BlockSpace.Claim(tick, Vec.Where(IsOpen(i), positions), i);
    }

    /// <summary>Returns the collateral of the cohorts whose owners have reason to sell some of it.</summary>
    private Vec GetSellersCollateral(int i)
    {
        var price = MonitoredPrice(i);
        var maxHealth = _p.Borrowers.TopUpHealthFactor.Value;
        var tokens = Vec.Zero;
        for (var row = 0; row < Borrowers.Rows && IsWeakerThan(maxHealth, row, price, i).Any; row++)
        {
            var isWeak = IsWeakerThan(_p.Borrowers.GetDefenceHealth(Borrowers.GetChosenHealth(row, i)), row, price, i);
            tokens += Vec.Where(isWeak & Borrowers.CohortSells[row, i], Borrowers.CohortCollateral[row, i]);
        }

        return tokens;
    }

    /// <summary>Returns the paths on which a cohort is below a health factor. The weakest cohorts come first.</summary>
    private Mask IsWeakerThan(Vec health, int row, Vec price, int i)
    {
        var debt = Borrowers.CohortDebt[row, i] * Borrowers.DebtIndex[i];
        return Borrowers.CohortCollateral[row, i] * price * _rules.Threshold < debt * health;
    }

    /// <summary>Starts a tick: settles earlier sales, accrues interest and lends to attackers.</summary>
    /// <returns>True if, on any path, a borrower has reason to act or a loan may be liquidatable.</returns>
    public bool Begin(in Tick tick, int i)
    {
        PriceCheck.Update(tick, i);
        Liquidators.Settle(i);
        if (LendsCollateral)
        {
            UnlentCollateral[i] = GetCollateralCash(i);
        }

        BaseIn[i] = 0;
        BaseOut[i] = 0;
        Buy[i] = 0;
        ResetMeasures(i);
        Borrowers.Defended[i] = 0;
        _hasLateBorrowers = false;

        // Accrue interest, then apply the debt that borrowers add or repay in response to the rate.
        var borrowed = Borrowers.BorrowersDebt[i];
        var growth = LoanPool.Accrue(borrowed + AttackerDebt[i], tick.Seconds, i);
        AccrueBadDebt(growth, i);
        var change = Vec.Where(IsUp(i), GetRateResponse(tick, borrowed, Lendable(i), PriceCheck.IsAccepted(i), i));
        var newDebt = borrowed * growth + (change + Vec.Max(change, 0) * LoanFee[i]) + borrowed;
        Borrowers.DebtIndex[i] *= Vec.Select(borrowed > 0, newDebt / borrowed, 1);
        Borrowers.BorrowersDebt[i] = newDebt;

        LoanPool.BeginTick(change, DebtUnitPrice(i), i);
        AttackerDebt[i] += AttackerDebt[i] * growth;
        var price = Price(i);
        if (((AttackCollateral[i] > 0) | (AttackDebt[i] > 0)).Any)
        {
            LendToAttacker(price, i);
        }

        var scaledPrice = MonitoredPrice(i) / Borrowers.DebtIndex[i];
        var isTriggered = (scaledPrice < Borrowers.Trigger[i]) | (scaledPrice > Borrowers.ReleverageTrigger[i]);
        var isAttackerLiquidatable = AttackerCollateral[i] * price * _rules.Threshold < AttackerDebt[i];
        return (isTriggered | isAttackerLiquidatable).Any;
    }

    /// <summary>Returns the amount that can be lent now.</summary>
    private Vec Lendable(int i) => LimitLoan(LoanPool.Cash[i], i);

    /// <summary>Returns the amount that can be lent once vaults have moved in all that they can.</summary>
    private Vec LendableToAttackers(int i) => LimitLoan(LoanPool.Cash[i] + Reallocatable[i], i);

    private Vec LimitLoan(Vec cash, int i) =>
        Vec.Where(!IsLendingSuspended, Caps.GetLendable(cash, TotalDebt(i) + LoanPool.GetRetainedDebt(i), i));

    /// <summary>Accepts an attacker's collateral and lends as much as it supports at the oracle price.</summary>
    private void LendToAttacker(Vec price, int i)
    {
        BaseIn[i] = Vec.Max(AttackCollateral[i], 0);
        AttackerCollateral[i] += BaseIn[i];
        var debtPerUnitLent = 1 + LoanFee[i];

        // An attacker can open a new account, so earlier debt does not reduce the loan against new collateral.
        var headroom = AttackerCollateral[i] * price * _rules.LoanToValue - AttackerDebt[i];
        var maxDebt = Vec.Max(headroom, BaseIn[i] * price * _rules.LoanToValue);
        if (_rules.MinTotalRatio > 0)
        {
            var ownRatioLimit = BaseIn[i] * price / _rules.MinTotalRatio;
            maxDebt = Vec.Min(maxDebt, Vec.Max(GetTotalHeadroom(price, i), ownRatioLimit));
        }

        // Rounding must not make a loan at the liquidation threshold liquidatable.
        var maxLoan = maxDebt * (_rules.LoanToValue < _rules.Threshold ? 1 : 1 - RoundingError) / debtPerUnitLent;
        var wanted = Vec.Min(AttackDebt[i] / DebtUnitPrice(i), Vec.Min(maxLoan, LendableToAttackers(i)));
        var lent = Vec.Where(IsOpen(i), Vec.Max(wanted, 0));
        AttackerDebt[i] += lent * debtPerUnitLent;
        PayAttackers(lent, DebtUnitPrice(i), i);
    }

    /// <summary>Returns the further debt at which the protocol reaches its lowest total ratio.</summary>
    private Vec GetTotalHeadroom(Vec price, int i) => TotalCollateral(i) * price / _rules.MinTotalRatio - TotalDebt(i);

    /// <summary>Returns the LTV of a new loan, which is lower once the protocol is at its lowest total ratio.</summary>
    private Vec GetOfferedLtv(int i)
    {
        if (_rules.MinTotalRatio == 0)
        {
            return _rules.LoanToValue;
        }

        // Loans that use up the headroom leave a remainder, because they are rounded down.
        var hasHeadroom = GetTotalHeadroom(Price(i), i) > 10 * RoundingError * TotalDebt(i);
        return Vec.Select(hasHeadroom, _rules.LoanToValue, 1 / _rules.MinTotalRatio);
    }

    /// <summary>Sets the prices and limits that borrowers face. They are too large to be returned as a copy.</summary>
    private void BeginBorrowerActions(int i, out BorrowerActions actions)
    {
        var price = MonitoredPrice(i);
        actions = default;
        actions.Price = price;
        actions.DebtUnitPrice = DebtUnitPrice(i);
        actions.LoanFee = LoanFee[i];
        actions.Cash = Vec.Where(!Frozen.IsOn(i), Lendable(i));
        actions.SupplyCapacity = _p.Caps.BlocksTopUps ? 0 : Vec.Where(!Frozen.IsOn(i), Caps.SupplyRoom[i] * price);
        actions.MarketPrice = MarketPrice(i) / actions.DebtUnitPrice;
        actions.CollateralCash = GetCollateralCash(i);
        if (_p.Borrowers.Policy == BorrowerPolicy.Sell)
        {
            actions.Bids = Liquidators.GetExpectedBids(slices: 1, i);
            actions.BaseReserve = actions.Bids.Base;
            actions.QuoteReserve = Vec.Where(Liquidators.Sales.IsUp[i], actions.Bids.Quote);
            actions.FeeFactor = actions.Bids.FeeFactor;
        }
    }

    /// <summary>Records borrowers' payments and sends their orders.</summary>
    private void EndBorrowerActions(in BorrowerActions actions, int i)
    {
        // Loans that use all the cash can exceed it by a rounding error.
        LoanPool.Cash[i] = Vec.Max(LoanPool.Cash[i] + (actions.Repaid - actions.Borrowed), 0);
        LoanPool.UsdIn[i] += actions.Repaid;
        LoanPool.UsdOut[i] += actions.Borrowed;
        BaseIn[i] += actions.Pledged;
        BaseOut[i] += actions.Withdrawn;
        Liquidators.Sales.Order[i] += actions.Withdrawn;
        Buy[i] += actions.Borrowed * Liquidators.DebtCost(i);
    }

    /// <summary>
    /// Lets borrowers defend their positions, then returns keepers' liquidation capacity for this tick.
    /// </summary>
    public LiquidationContext BeginLiquidations(in Tick tick, int i)
    {
        var rounds = Liquidators.KeeperBidding.DrawRounds(tick, KeeperDraw, i);
        if (_p.Borrowers.Policy != BorrowerPolicy.Passive)
        {
            _race = BorrowerRace.Create(tick, _p.Borrowers.ReactionDelay, Liquidators.Keepers, rounds.Attempts, i);
            BeginBorrowerActions(i, out var actions);
            _hasLateBorrowers = Borrowers.Defend(tick, ref actions, IsOpen(i), _race, i);
            EndBorrowerActions(actions, i);
        }

        var canAct = IsOpen(i) & rounds.Occur;
        Borrowers.ArrangeForKeepers(Price(i), canAct, i);
        var roundCapacity = Liquidators.KeeperBidding.BlockSpace.GetRoundCapacity(i);
        return new()
        {
            CanAct = canAct,
            Rounds = rounds,
            Price = Price(i),
            MarketPrice = MarketPrice(i) / DebtUnitPrice(i),
            GasCost = Liquidators.GasCost(i),
            RoundCapacity = roundCapacity,
            RemainingBlockCapacity = rounds.Count * roundCapacity,
        };
    }

    /// <summary>
    /// Stores the changes to the current position and moves to the next liquidatable one. The attacker's loan comes
    /// first, followed by the cohorts in the order of keepers' priority.
    /// </summary>
    /// <returns>False if no liquidatable position remains.</returns>
    public bool MoveToNextLiquidatable(ref Position position, ref LiquidationContext context, int i)
    {
        if (position.Number == AttackerNumber)
        {
            AttackerCollateral[i] = position.Collateral;
            AttackerDebt[i] = position.Debt;
            AttackBadDebt[i] += Vec.Max(context.BadDebt, context.Uncovered) * DebtUnitPrice(i);
            context.SeizedFromAttackers = context.Seized;
            context.ClosedAttackerDebt = context.ClosedDebt;
        }
        else if (position.Number >= FirstCohortNumber)
        {
            ref var collateral = ref Borrowers.CohortCollateral[position.Number - FirstCohortNumber, i];
            ref var debt = ref Borrowers.CohortDebt[position.Number - FirstCohortNumber, i];
            var owed = debt * Borrowers.DebtIndex[i];
            var isFalseLiquidation =
                position.IsLiquidatable & !context.IsLiquidatableAtMarket(collateral, owed, _rules.Threshold);
            FalseLiquidations[i] += Vec.Where(isFalseLiquidation, owed - position.Debt) * DebtUnitPrice(i);
            var isUnchanged = Vec.Equal(position.Collateral, collateral);
            debt = Vec.Select(isUnchanged, debt, position.Debt / Borrowers.DebtIndex[i]);
            collateral = position.Collateral;
            Borrowers.CloseAccounts(position.Number - FirstCohortNumber, position.ClosedShare, i);
            context.ChangedRows = position.Number - FirstCohortNumber + 1;
        }

        do
        {
            position.Number++;
            var balances = position.Number == AttackerNumber
                ? new CohortBalances(AttackerCollateral[i], AttackerDebt[i], AttackerPositionSize(i))
                : Borrowers.GetCohort(position.Number - FirstCohortNumber, i);
            position.Collateral = balances.Collateral;
            position.Debt = balances.Debt;
            position.Size = balances.Size;
            position.ClosedShare = 0;
            var value = position.Collateral * context.Price;
            var isUnhealthy = _rules.IsLiquidatable(value, position.Debt, context.RecoveryRatio);
            position.IsLiquidatable = isUnhealthy & (position.Collateral > 0);
        }
        while (position.IsLiquidatable.None && position.Number == AttackerNumber);

        if (position.IsLiquidatable.None)
        {
            var seizedFromBorrowers = context.Seized - context.SeizedFromAttackers;
            var closedBorrowerDebt = context.ClosedDebt - context.ClosedAttackerDebt;
            Borrowers.Collateral[i] = Vec.Max(Borrowers.Collateral[i] - seizedFromBorrowers, 0);
            Borrowers.BorrowersDebt[i] = Vec.Max(Borrowers.BorrowersDebt[i] - closedBorrowerDebt, 0);
        }

        return position.IsLiquidatable.Any;
    }

    /// <summary>Returns true unless a position is the attacker's loan.</summary>
    public static bool IsCohort(in Position position) => position.Number >= FirstCohortNumber;

    /// <summary>Returns the paths on which a position is one account of a book.</summary>
    public Mask IsSingleAccount(in Position position)
    {
        const double RoundingError = 1e-9;
        return Borrowers.HasBook ? position.Debt <= position.Size * (1 + RoundingError) : false;
    }

    /// <summary>Returns the debt of one of the attacker's positions. Among real accounts, the loan is one.</summary>
    private Vec AttackerPositionSize(int i) =>
        Borrowers.HasBook ? Vec.Select(AttackerDebt[i] > 0, AttackerDebt[i], 1) : _p.Borrowers.PositionSize;

    /// <summary>Records the results of this tick's liquidations: cash, collateral, losses and the sell order.</summary>
    public void EndLiquidations(in LiquidationContext context, int i)
    {
        Borrowers.RestoreOrder();
        Borrowers.Sort(context.ChangedRows, i);
        Borrowers.UpdateTriggerPrices(i);
        var keeperCost = context.Repaid * (1 + _p.Liquidators.FlashFee) + context.Gas;
        RecordKeeperPurchase(context.Sold, context.Sold, context.Repaid, keeperCost, i);
        Liquidators.Keepers.GasUsed[i] += context.Positions * _p.Liquidators.Keepers.LiquidationGas;
        var debtRepaid = context.Repaid + context.Absorbed;
        var debtUnitPrice = DebtUnitPrice(i);
        Liquidated[i] += context.ClosedDebt * debtUnitPrice;
        LiquidatedShare[i] += context.ClosedDebt / _p.Borrowers.Debt;
        BonusPaid[i] += (context.Seized * context.MarketPrice - debtRepaid - context.UnpaidBonus) * debtUnitPrice;
        LateLiquidations[i] = context.UnliquidatedDebt * debtUnitPrice;
        RealiseLoss(context.BadDebt, i);
    }

    /// <summary>
    /// Records that keepers acquired collateral. The tokens <paramref name="taken"/> leave the protocol, and keepers
    /// sell <paramref name="sold"/> of them. Keepers spend <paramref name="cost"/>, of which the protocol receives
    /// <paramref name="paid"/>.
    /// </summary>
    public void RecordKeeperPurchase(Vec taken, Vec sold, Vec paid, Vec cost, int i)
    {
        LoanPool.Receive(paid, i);
        BaseOut[i] += taken;
        Liquidators.Sales.Order[i] += sold;
        Liquidators.Sold[i] += sold;
        Liquidators.Spent[i] += cost;
    }

    /// <summary>Returns the debt of attackers and borrowers in excess of their collateral value at a price.</summary>
    public Vec Shortfall(Vec price, int i) =>
        Borrowers.AddShortfall(Vec.Max(AttackerDebt[i] - AttackerCollateral[i] * price, 0), price, i);

    /// <summary>Returns the debt in excess of its collateral at market prices, in units of debt.</summary>
    public Vec ShortfallAtMarket(int i) => Shortfall(MarketPrice(i) / DebtUnitPrice(i), i);

    public override Mask IsUp(int i) => Liquidators.Keepers.IsOpen(i);

    protected override void AllocateLoss(Vec loss, int i) =>
        LoanPool.AllocateLoss(loss, DebtUnitPrice(i), MarketPrice(i) / InitialPrice[i], i);

    /// <summary>Ends a tick and publishes the market's measures.</summary>
    /// <remarks>
    /// <paramref name="inventoryLoss"/> is the unrealised loss on seized collateral that the protocol holds. It counts
    /// towards the peak in every tick, and as bad debt in the last.
    /// </remarks>
    public void End(in Tick tick, Vec inventoryLoss, int i)
    {
        if (_hasLateBorrowers.Any)
        {
            DefendLate(tick, i);
        }

        Liquidators.EndTick(tick, i);
        PledgePrice[i] = OraclePrice[i];
        var debt = TotalDebt(i);
        var debtUnitPrice = DebtUnitPrice(i);
        Debt[i] = debt * debtUnitPrice;
        BorrowLimit[i] = Vec.Where(IsOpen(i) & !IsLendingSuspended, GetOfferedLtv(i) / (1 + LoanFee[i]));
        CapitalEfficiency[i] = BorrowLimit[i];
        var marketPrice = MarketPrice(i);
        var purchasePrice = Vec.Min(Liquidators.Sales.Spot[i], marketPrice);
        CollateralMeasures.PublishValue(TotalCollateral(i) * marketPrice, Debt[i], i);
        CollateralMeasures.PublishMispricing(OraclePrice[i], purchasePrice, BorrowLimit[i], i);
        PublishLosses(tick, debt, i);
        var openLoss = (Shortfall(marketPrice / debtUnitPrice, i) + inventoryLoss) * debtUnitPrice;
        LoanPool.Waterfall.RecordPeak(openLoss, i);
        Caps.Publish(TotalCollateral(i), InitialPrice[i], LendableToAttackers(i) * DebtUnitPrice(i), i);
        ApplyFreeze(remainingLoanToValue: 0, i);
        if (_countsCredit)
        {
            CountFreeCredit(tick, openLoss, i);
        }

        if (tick.IsLast)
        {
            MarkToMarket(inventoryLoss, i);
        }

        LoanPool.PublishCover(debtUnitPrice, marketPrice / InitialPrice[i], i);
        PublishCondition(IsOpen(i), i);
        if (tick.IsLast)
        {
            LoanPool.PublishPeaks(debtUnitPrice, marketPrice / InitialPrice[i], i);
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void CountFreeCredit(in Tick tick, Vec openLoss, int i)
    {
        var waterfall = LoanPool.Waterfall;
        var price = (Oracle: OraclePrice[i], Market: MarketPrice(i));
        var lendable = Vec.Min(Caps.Lendable[i], Caps.SupplyRoom[i] * price.Oracle * BorrowLimit[i]);
        var loss = FreeCredit.CountLoans(
            tick, price, (BorrowLimit[i], lendable), _rules.MaxBonus, waterfall.BadDebt[i] + openLoss, i);
        FreeCredit.Raise(waterfall.PeakBadDebt, loss, i);

        var isUnprofitable = MispricedLoans.IsUnprofitable(price.Oracle / price.Market, _rules.MaxBonus);
        FreeCredit.RecordStuck(tick, isUnprofitable | !(IsOpen(i) & Liquidators.Sales.IsUp[i]), i);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void DefendLate(in Tick tick, int i)
    {
        BeginBorrowerActions(i, out var actions);
        Borrowers.DefendLate(tick, ref actions, _hasLateBorrowers, _race, i);
        Borrowers.UpdateTriggerPrices(i);
        EndBorrowerActions(actions, i);
    }

    /// <summary>Values open positions and keepers' unsettled sales at the end of the run.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void MarkToMarket(Vec inventoryLoss, int i)
    {
        var debtUnitPrice = DebtUnitPrice(i);
        var salePrice = RefilledValue(i) / debtUnitPrice;
        AttackBadDebt[i] += Vec.Max(AttackerDebt[i] - AttackerCollateral[i] * salePrice, 0) * debtUnitPrice;
        RecordUnrealisedLoss(Shortfall(salePrice, i) + inventoryLoss, i);
        Liquidators.MarkToMarket(SaleValue(i), i);
    }

    /// <summary>Adds the interest on retained bad debt to that debt.</summary>
    private void AccrueBadDebt(Vec growth, int i)
    {
        var interest = LoanPool.GetRetainedDebt(i) * growth;
        if ((interest > 0).Any)
        {
            LoanPool.Uncovered[i] += interest;
            LoanPool.BadDebtRealised[i] += interest * DebtUnitPrice(i);
        }
    }

    /// <summary>Returns the debt that borrowers add in response to the rate. It is negative if they repay.</summary>
    private Vec GetRateResponse(in Tick tick, Vec borrowed, Vec lendable, Mask isPriceAccepted, int i)
    {
        var excessRate = LoanPool.BorrowRate[i] - _p.ExternalRate.Value;
        var change = Vec.Max(-_p.RateElasticity.Value * tick.Years * excessRate * borrowed, -borrowed);
        return Vec.Where(!(change > 0) | (isPriceAccepted & !Frozen.IsOn(i)), Vec.Min(change, lendable));
    }

    /// <summary>Pays a loan to attackers, given in units of debt with their dollar price.</summary>
    /// <remarks>Vaults deposit the part that the cash does not cover.</remarks>
    private void PayAttackers(Vec lent, Vec unitPrice, int i)
    {
        var movedIn = Vec.Clamp(lent - LoanPool.Cash[i], 0, Reallocatable[i]);
        Reallocatable[i] -= movedIn;
        LoanPool.Deposits[i] += movedIn;
        LoanPool.Receive(movedIn, i);

        // A loan that uses all the cash can exceed it by a rounding error.
        AttackBorrowed[i] = lent * unitPrice;
        LoanPool.Cash[i] = Vec.Max(LoanPool.Cash[i] - lent, 0);
        LoanPool.UsdOut[i] += lent;
    }
}
