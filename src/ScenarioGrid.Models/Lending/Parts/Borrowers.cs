using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>Balances of a cohort of borrowers.</summary>
/// <param name="Collateral">Collateral of the whole cohort, in tokens.</param>
/// <param name="Debt">Debt of the whole cohort, including interest.</param>
/// <param name="Size">Debt of a single position.</param>
public readonly record struct CohortBalances(Vec Collateral, Vec Debt, Vec Size);

/// <summary>Borrowers grouped into cohorts of identical positions, sorted by ascending collateral ratio.</summary>
/// <remarks>
/// <para>
/// A cohort has collateral C and debt D. P is the collateral price in units of debt, LT is the liquidation threshold
/// and f is botCost, the cost of a swap by a bot that manages the position:
/// </para>
/// <code>
/// collateral ratio    C * P / D
/// health factor       C * P * LT / D
/// target ratio        t = targetHealth / LT
/// policy top-up       adds collateral worth t * D - C * P
/// policy repay        repays D - C * P / t
/// policy sell         repays R = (t * D - C * P) / (t - saleShare * P / venue price)
///                     with the cash (1 - saleShare) * R, and sells collateral at the venue for the rest
/// policy band         sells collateral to repay (t * D - C * P) / (t - 1 / (1 - f))
/// bot's new loan      (C * P - t * D) / (t - (1 - f))
/// </code>
/// <para>
/// The cohorts are the rows of the book under positions, or else synthetic. Synthetic ratios are log-spaced from
/// minInitialHealthFactor / LT0 to ratioHigh, where LT0 is the threshold for which the book was built. Whales are
/// single large positions with a common health factor. The book does not change with LT unless borrowersAdapt is set.
/// </para>
/// <para>
/// Borrowers apply their policy below topUpHealthFactor, and a bot takes a new loan above releverageHealthFactor. A
/// cohort is responsive as a whole, with the probability responsiveShare. A row that sums several accounts is divided
/// into a responsive and an unresponsive cohort instead. The responsive share is Binomial(n, responsiveShare) / n,
/// where n is the row's effective number of borrowers, which gives the mean and variance of independent accounts.
/// </para>
/// <para>
/// In the book of a pooled lender, an account that starts outside these two health factors restores its initial one
/// when its distance to 1 has halved or doubled. An account that starts below 1 never acts.
/// </para>
/// <para>
/// Borrowers monitor their health factor at the oracle price, because the contract liquidates at that price. They trade
/// collateral at the market price, and abandon a position whose debt exceeds its market value.
/// </para>
/// <para>
/// The debt index is the factor by which debts have grown since the start. Debts are stored divided by it, so accruing
/// interest does not update any cohort.
/// </para>
/// </remarks>
public sealed class Borrowers(Borrowers.Parameters p, LoanRules rules) : Part
{
    private const int FirstDraw = 1;

    /// <summary>A trigger price that is never reached.</summary>
    private const double UnreachablePrice = 1e300;

    /// <summary>Offset of the draws of later rows, which skips the draws that are reserved for the protocol.</summary>
    private const int LaterDrawOffset = 1_000_000;

    private readonly PairBook? _book = PairBook.Find(p.Positions);
    private readonly (double Ratio, double Debt)[] _syntheticCohorts =
        p.Positions is null ? CreateSyntheticCohorts(p, p.GetSyntheticThreshold(rules)) : [];

    private readonly int[] _ranks = rules.KeeperPriority == KeeperPriority.Largest ? RankBySize(p) : [];
    private readonly bool _hasOwnTargets = HasOwnTargets(p, rules);

    private CohortSorter? _sorter;
    private CohortOrder? _keeperOrder;

    public sealed record Parameters : PartParameters, IDataDependentParameters, IConstrainedParameters
    {
        /// <summary>The protocol's accounts. Without them, the borrowers are synthetic cohorts.</summary>
        public PositionBook? Positions { get; init; }

        /// <summary>
        /// True if borrowers have adapted to the liquidation threshold, so that each account has the same debt and
        /// health factor under any threshold. Use it for questions about the long run. If false, the positions stay
        /// fixed: a lower threshold liquidates accounts at once, and a higher one only gives them more room.
        /// </summary>
        public bool BorrowersAdapt { get; init; }

        /// <summary>
        /// Share of their unused borrowing power that the largest borrowers draw before the run. These are the accounts
        /// that can owe most on the long and the short side of each price factor. At 100 % they increase their existing
        /// debts up to the maximum LTV, within the borrow caps and any stated cash. It needs a book of positions.
        /// </summary>
        [DisplayName("largest borrower's draw")]
        [Bounds(0, 1)] public Quantity<Fraction> LargestBorrowerDraw { get; init; } = new(0);

        /// <summary>Number of cohorts of identical positions per path.</summary>
        [NumericalSetting]
        [Bounds(2, 128, IsInteger = true)] public Quantity<Count> Cohorts { get; init; } = new(64);

        /// <summary>
        /// Initial debt of all borrowers. With positions, it defaults to their total, and another value scales every
        /// account.
        /// </summary>
        [Bounds(1e3, 1e12), Uncertain("more debt", AdverseDirection.Higher)]
        public Quantity<Usd> Debt { get; init; } = new(100e6);

        /// <summary>
        /// Initial health factor of the weakest cohort. Collateral ratios range from this value divided by the
        /// liquidation threshold up to ratioHigh.
        /// </summary>
        [DisplayName("lowest initial health factor")] [RiskTerm(Looser.Neither)]
        [Plausible(1.005, 1.1)]
        [Bounds(1.001, 2)] public Quantity<Number> MinInitialHealthFactor { get; init; } = new(1.02);

        /// <summary>Initial collateral ratio of the strongest cohort.</summary>
        [DisplayName("highest collateral ratio")]
        [Plausible(2, 12)]
        [Bounds(1.01, 1000)] public Quantity<Number> RatioHigh { get; init; } = new(6);

        /// <summary>
        /// Rate at which debt decays with the collateral ratio. A cohort has the weight exp(-ratioDecay * (ratio /
        /// lowest ratio - 1)). A value of 1 gives a mean ratio of about 2.
        /// </summary>
        [DisplayName("concentration of debt near liquidation")]
        [Plausible(0.5, 4)]
        [Bounds(0, 20)] public Quantity<Number> RatioDecay { get; init; } = new(1);

        /// <summary>Debt of a single position. Each liquidated position costs one transaction's gas.</summary>
        [Bounds(100, 1e9)] public Quantity<Usd> PositionSize { get; init; } = new(50_000);

        /// <summary>Number of whales: borrowers with one large position each, in addition to the cohorts.</summary>
        [Plausible(0, 3)]
        [Bounds(0, 8, IsInteger = true)] public Quantity<Count> Whales { get; init; } = new(0);

        /// <summary>
        /// Share of the debt owed by whales, split equally between them. It is ignored if there are no whales.
        /// </summary>
        [Bounds(0, 0.9)] public Quantity<Fraction> WhaleShare { get; init; } = new(0.2);

        /// <summary>Initial health factor of the whales (assumed).</summary>
        [Bounds(1.001, 5)] public Quantity<Number> WhaleHealth { get; init; } = new(1.3);

        /// <summary>Action that responsive borrowers take to avoid liquidation.</summary>
        public BorrowerPolicy Policy { get; init; } = BorrowerPolicy.Passive;

        /// <summary>
        /// Probability that a cohort monitors its positions and responds, drawn once per path and cohort (assumed).
        /// It has no effect under the policy passive.
        /// </summary>
        [DisplayName("share of borrowers who react")]
        [Plausible(0, 0.6)]
        [Bounds(0, 1)] public Quantity<Fraction> ResponsiveShare { get; init; } = new(0.3);

        /// <summary>Cash that a responsive cohort can add, as a share of its initial debt (30 %).</summary>
        [Bounds(0, 2)] public Quantity<Fraction> BorrowerCash { get; init; } = new(0.3);

        /// <summary>
        /// Share of the repayments under the policy sell that is raised by selling collateral (assumed; calibrate
        /// finds 52 % in Maker's ETH-B vaults in 2021). The rest is paid in cash, until borrowerCash is used up.
        /// </summary>
        [Bounds(0, 1)] public Quantity<Fraction> SaleShare { get; init; } = new(1);

        /// <summary>
        /// True if responsive borrowers also act on the next price of a delayed oracle, such as a push-feed with
        /// osmDelay, before it takes effect.
        /// </summary>
        public bool AnticipatesOracle { get; init; }

        /// <summary>Mean time until a responsive cohort acts (assumed).</summary>
        [DelaysNoLosses]
        [Bounds(0, 604_800)] public Quantity<Second> ReactionDelay { get; init; } = new(600);

        /// <summary>Health factor below which responsive borrowers act (assumed).</summary>
        [Bounds(1, 3)] public Quantity<Number> TopUpHealthFactor { get; init; } = new(1.05);

        /// <summary>Health factor that responsive borrowers restore when they act (assumed).</summary>
        [Bounds(1.05, 5)] public Quantity<Number> TargetHealth { get; init; } = new(1.25);

        /// <summary>
        /// Health factor above which an automation bot borrows more (assumed to be above that of every initial
        /// position).
        /// </summary>
        [Bounds(1.2, 30)] public Quantity<Number> ReleverageHealthFactor { get; init; } = new(8);

        /// <summary>Fee and slippage that an automation bot expects on a swap (Uniswap: 30 bps).</summary>
        [Sourced("Uniswap")]
        [Bounds(0, 0.05)] public Quantity<Fraction> BotCost { get; init; } = new(0.003);

        /// <summary>Number of cohorts. A row of the book that is divided by responsiveness gives two.</summary>
        internal int Rows =>
            PairBook.Find(Positions)?.Rows.Sum(row => IsDivided(row) ? 2 : 1) ?? (int)(Cohorts + Whales);

        /// <inheritdoc/>
        public void Adapt(ParameterChanges changes)
        {
            ArgumentNullException.ThrowIfNull(changes);
            if (Positions is not { } book)
            {
                return;
            }

            string[] synthetic =
            [
                "cohorts", "minInitialHealthFactor", "ratioHigh", "ratioDecay", "positionSize", "whales", "whaleShare",
                "whaleHealth",
            ];
            foreach (var name in synthetic)
            {
                changes.Exclude(name, "it describes synthetic borrowers, which the positions replace");
            }

            var prices = book.GetPrices();
            var debt = PairBook.Find(book)?.TotalDebt ?? book.Accounts.Sum(row => book.Evaluate(row, prices).Debt);
            changes.SetDefault("debt", debt);
        }

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check() => [];

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Reason)> GetOverridden() => Positions is null
            ? [("largestBorrowerDraw", "the borrowers are synthetic, and whaleHealth describes the largest of them")]
            : [];

        /// <summary>Returns the threshold for which the synthetic cohorts are built.</summary>
        internal double GetSyntheticThreshold(LoanRules rules) =>
            BorrowersAdapt ? rules.Threshold : rules.BookThreshold;

        internal bool IsDivided(PairRow row) => row.Decisions > 1 && Policy != BorrowerPolicy.Passive;
    }

    /// <summary>Collateral of each cohort.</summary>
    public Lane<Token> CohortCollateral { get; } = Lane.State<Token>(0, p.Rows);

    /// <summary>Debt of each cohort per unit of the debt index.</summary>
    public Lane<Usd> CohortDebt { get; } = Lane.State<Usd>(0, p.Rows);

    /// <summary>Cash that each cohort can still add. It is 0 for unresponsive cohorts.</summary>
    public Lane<Usd> CohortCash { get; } = Lane.State<Usd>(0, p.Rows);

    /// <summary>Debt of a single position in each cohort. It is only stored if there are whales.</summary>
    public Lane<Usd> CohortSize { get; } = Lane.State<Usd>(0, p.Whales > 0 ? p.Rows : 1);

    /// <summary>Number of accounts in each cohort. It is only stored for a book of positions.</summary>
    public Lane<Count> CohortAccounts { get; } = Lane.State<Count>(0, p.Positions is null ? 1 : p.Rows);

    /// <summary>Rank of each cohort by initial debt per account. It is only stored if keepers follow it.</summary>
    public Lane<Count> CohortRank { get; } =
        Lane.State<Count>(0, p.Positions is not null && rules.KeeperPriority == KeeperPriority.Largest ? p.Rows : 1);

    /// <summary>Initial health factor of each cohort. It is only stored if an owner uses it as a target.</summary>
    public Lane<Number> CohortHealth { get; } = Lane.State<Number>(0, HasOwnTargets(p, rules) ? p.Rows : 1);

    /// <summary>True for responsive cohorts. It is only stored for the policy sell, which needs no cash.</summary>
    public FlagLane CohortSells { get; } = FlagLane.State(false, p.Policy == BorrowerPolicy.Sell ? p.Rows : 1);

    /// <summary>Factor by which the cohorts' debts have grown since the start.</summary>
    public Lane<Number> DebtIndex { get; } = Lane.State<Number>(1);

    /// <summary>Debt of all cohorts.</summary>
    public Lane<Usd> BorrowersDebt { get; } = Lane.State<Usd>();

    /// <summary>Collateral of all cohorts.</summary>
    [Balance("base")] public Lane<Token> Collateral { get; } = Lane.State<Token>();

    /// <summary>Price, per unit of the debt index, below which a cohort becomes liquidatable or acts.</summary>
    public Lane<UsdPerToken> Trigger { get; } = Lane.State<UsdPerToken>();

    /// <summary>Price, per unit of the debt index, above which a bot borrows more.</summary>
    public Lane<UsdPerToken> ReleverageTrigger { get; } = Lane.State<UsdPerToken>(UnreachablePrice);

    /// <summary>
    /// Mean price, per unit of the debt index, at which defended positions would otherwise have been liquidated.
    /// </summary>
    public Lane<UsdPerToken> RescuedPrice { get; } = Lane.State<UsdPerToken>();

    /// <summary>
    /// Penalties that defended positions will have avoided if the price falls to their original liquidation price.
    /// </summary>
    public Lane<Usd> RescuedPenalty { get; } = Lane.State<Usd>();

    /// <summary>
    /// Dollar value of the collateral added and debt repaid by borrowers in this tick to avoid liquidation.
    /// </summary>
    [Bounds(0)] public Lane<Usd> Defended { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>
    /// Cumulative liquidation penalties that borrowers avoided by acting, less their bots' swap costs.
    /// </summary>
    public Lane<Usd> PenaltySaved { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Number of cohorts, including whales.</summary>
    public int Rows { get; } = p.Rows;

    /// <summary>True if the cohorts come from a book of positions.</summary>
    public bool HasBook => _book is not null;

    /// <summary>Returns the rank of each initial cohort of a book. The weaker of equal accounts comes first.</summary>
    private static int[] RankBySize(Parameters p)
    {
        var sizes = (PairBook.Find(p.Positions)?.Rows ?? [])
            .SelectMany(row => Enumerable.Repeat(row.Debt / row.Count, p.IsDivided(row) ? 2 : 1));
        var cohorts = sizes.Index().OrderByDescending(size => size.Item).Select(size => size.Index);
        return [.. cohorts.Index().OrderBy(cohort => cohort.Item).Select(cohort => cohort.Index)];
    }

    private static bool HasOwnTargets(Parameters p, LoanRules rules)
    {
        bool IsOwn(double health) =>
            health <= p.TopUpHealthFactor || (p.Policy == BorrowerPolicy.Band && health >= p.ReleverageHealthFactor);

        return p.Policy != BorrowerPolicy.Passive && !rules.MintsBorrowedToken && PairBook.Find(p.Positions) is { } book
            && book.Rows.Any(row => row.Debt > 0 && IsOwn(book.GetChosenHealth(row)));
    }

    internal Vec GetChosenHealth(int row, int i) => _hasOwnTargets ? CohortHealth[row, i] : p.TargetHealth;

    /// <summary>Returns the initial collateral of synthetic borrowers in dollars.</summary>
    internal static double GetSyntheticCollateral(Parameters p, LoanRules rules) =>
        CreateSyntheticCohorts(p, p.GetSyntheticThreshold(rules)).Sum(cohort => cohort.Ratio * cohort.Debt);

    private static (double Ratio, double Debt)[] CreateSyntheticCohorts(Parameters p, double threshold)
    {
        var lowest = p.MinInitialHealthFactor / threshold;
        var step = LaneMath.Log(p.RatioHigh / lowest) / (p.Cohorts - 1);
        double[] weights = [.. Enumerable.Range(0, (int)p.Cohorts)
            .Select(row => LaneMath.Exp(-p.RatioDecay * (LaneMath.Exp(step * row) - 1)))];
        var total = weights.Aggregate((sum, weight) => sum + weight);
        var debt = p.Whales > 0 ? p.Debt * (1 - p.WhaleShare) : p.Debt;
        return
        [
            .. weights.Select((weight, row) => (lowest * LaneMath.Exp(step * row), debt * weight / total)),
            .. Enumerable.Repeat((p.WhaleHealth / threshold, p.Debt * p.WhaleShare / p.Whales), (int)p.Whales),
        ];
    }

    /// <summary>Returns the initial debt of the synthetic borrowers with a collateral ratio below a value.</summary>
    /// <remarks>It integrates the density that the cohorts sample, so it does not depend on their number.</remarks>
    internal double GetSyntheticDebtBelow(double ratio)
    {
        const int Intervals = 1024;
        var threshold = p.GetSyntheticThreshold(rules);
        var lowest = p.MinInitialHealthFactor / threshold;
        double Integrate(double highest)
        {
            var step = LaneMath.Log(highest / lowest) / Intervals;
            var sum = 0.0;
            for (var interval = 0; interval < Intervals; interval++)
            {
                sum += LaneMath.Exp(-p.RatioDecay * (LaneMath.Exp(step * (interval + 0.5)) - 1));
            }

            return sum * step;
        }

        var share = ratio > lowest ? Math.Min(1, Integrate(Math.Min(ratio, p.RatioHigh)) / Integrate(p.RatioHigh)) : 0;
        double whaleDebt = p.Whales > 0 ? p.Debt * p.WhaleShare : 0;
        return (p.Debt - whaleDebt) * share + (p.WhaleHealth / threshold < ratio ? whaleDebt : 0);
    }

    public void Start(in Tick tick, Vec price, int i)
    {
        BorrowersDebt[i] = p.Debt;
        Collateral[i] = 0;
        if (_book is not null)
        {
            StartFromBook(tick, _book, i);
        }

        for (var row = 0; row < _syntheticCohorts.Length; row++)
        {
            var (ratio, debt) = _syntheticCohorts[row];
            StartCohort(row, debt * ratio / price, debt, tick.PathUniform(row, i) < p.ResponsiveShare, i);
            if (p.Whales > 0)
            {
                CohortSize[row, i] = row < p.Cohorts ? p.PositionSize : debt;
            }
        }

        for (var row = 0; row < _ranks.Length; row++)
        {
            CohortRank[row, i] = _ranks[row];
        }

        // Synthetic cohorts have accounts of one size, so their order is the same under either priority.
        if (rules.KeeperPriority == KeeperPriority.Largest && (HasBook || p.Whales > 0))
        {
            _keeperOrder ??= new(2 * Rows, [CohortCollateral, CohortDebt, HasBook ? CohortAccounts : CohortSize]);
        }

        Sort(Rows, i);
        UpdateTriggerPrices(i);
    }

    private void StartFromBook(in Tick tick, PairBook book, int i)
    {
        var scale = p.Debt / book.TotalDebt;
        var adaptation = p.BorrowersAdapt ? book.Collateral.Threshold / rules.Threshold : 1;
        var row = 0;
        for (var index = 0; index < book.Rows.Count; index++)
        {
            var accounts = book.Rows[index];
            var collateral = accounts.Collateral * scale * (accounts.Debt > 0 ? adaptation : 1);
            var debt = accounts.Debt * scale;
            var uniform = tick.PathUniform(index, i);
            var isResponsive = uniform < p.ResponsiveShare;
            Vec share = 1;
            if (p.IsDivided(accounts))
            {
                // The first cohort holds the unresponsive accounts, and the second the responsive ones.
                share = Counts.Binomial(accounts.Decisions, p.ResponsiveShare, 1 - uniform) / accounts.Decisions;
                CohortAccounts[row, i] = Vec.Max(accounts.Count * (1 - share), 1);
                StartCohort(row++, collateral * (1 - share), debt * (1 - share), isResponsive: default, i);
                isResponsive = share > 0;
            }

            CohortAccounts[row, i] = Vec.Max(accounts.Count * share, 1);
            if (_hasOwnTargets)
            {
                CohortHealth[row, i] = book.GetChosenHealth(accounts);
                isResponsive &= CohortHealth[row, i] > 1;
            }

            StartCohort(row++, collateral * share, debt * share, isResponsive, i);
        }
    }

    private void StartCohort(int row, Vec collateral, Vec debt, Mask isResponsive, int i)
    {
        var cash = p.Policy == BorrowerPolicy.Band ? debt : debt * p.BorrowerCash;
        CohortCollateral[row, i] = collateral;
        CohortDebt[row, i] = debt;
        CohortCash[row, i] = p.Policy == BorrowerPolicy.Passive ? 0 : Vec.Where(isResponsive, cash);
        Collateral[i] += collateral;
        if (p.Policy == BorrowerPolicy.Sell)
        {
            CohortSells[row, i] = isResponsive;
        }
    }

    /// <summary>Returns the balances of a cohort, or zeros for the row after the last cohort.</summary>
    public CohortBalances GetCohort(int row, int i)
    {
        if (row == Rows)
        {
            return default;
        }

        var debt = CohortDebt[row, i] * DebtIndex[i];
        var size = p.Whales > 0 ? CohortSize[row, i] : p.PositionSize;
        size = HasBook ? Vec.Select(debt > 0, debt / CohortAccounts[row, i], 1) : size;
        return new CohortBalances(CohortCollateral[row, i], debt, size);
    }

    /// <summary>Records that a share of a cohort's accounts was closed. A remainder is at least one account.</summary>
    public void CloseAccounts(int row, Vec share, int i)
    {
        if (HasBook)
        {
            CohortAccounts[row, i] = Vec.Max(CohortAccounts[row, i] * (1 - share), 1);
        }
    }

    /// <summary>Returns the debt of the cohorts that are liquidatable at a price.</summary>
    /// <param name="price">Price of the collateral in units of debt.</param>
    /// <param name="recoveryRatio">Collateral ratio below which healthy positions are also liquidatable, or 0.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public Vec GetLiquidatableDebt(Vec price, Vec recoveryRatio, int i)
    {
        var total = Vec.Zero;
        for (var row = 0; row < Rows; row++)
        {
            var debt = CohortDebt[row, i] * DebtIndex[i];
            var value = CohortCollateral[row, i] * price;
            total += Vec.Where(rules.IsLiquidatable(value, debt, recoveryRatio), debt);
        }

        return total;
    }

    /// <summary>
    /// Moves cohorts below topUpHealthFactor, and bots above releverageHealthFactor, towards targetHealth.
    /// </summary>
    /// <param name="tick">The tick.</param>
    /// <param name="actions">Prices and limits, and the transactions so far.</param>
    /// <param name="isOpen">Paths on which borrowers can act.</param>
    /// <param name="race">Probabilities that a borrower acts.</param>
    /// <param name="i">Index of the vector of paths.</param>
    /// <returns>The paths on which the owners of a liquidatable cohort act only after keepers.</returns>
    public Mask Defend(in Tick tick, ref BorrowerActions actions, Mask isOpen, in BorrowerRace race, int i)
    {
        var scaledPrice = actions.Price / DebtIndex[i];

        // Count the penalties as saved once the price reaches the level at which they would have been charged.
        var isReached = scaledPrice < RescuedPrice[i];
        PenaltySaved[i] += Vec.Where(isReached, RescuedPenalty[i]) * actions.DebtUnitPrice;
        RescuedPenalty[i] = Vec.Where(!isReached, RescuedPenalty[i]);
        RescuedPrice[i] = Vec.Where(!isReached, RescuedPrice[i]);

        var (changedRows, isLate) = DefendWeakCohorts(tick, ref actions, isOpen, race, i);

        // A cohort is never both weak and strong, so the two loops can use the same random draw.
        for (var row = Rows - 1; row >= 0 && p.Policy == BorrowerPolicy.Band; row--)
        {
            var value = CohortCollateral[row, i] * scaledPrice;
            var isStrong = value * rules.Threshold > CohortDebt[row, i] * p.ReleverageHealthFactor;
            if ((isStrong | !(CohortDebt[row, i] > 0)).None)
            {
                break;
            }

            var canAct = isStrong & isOpen & (CohortCash[row, i] > 0) & (CohortDebt[row, i] > 0)
                & (value * rules.Threshold > CohortDebt[row, i] * p.GetReleverageHealth(GetChosenHealth(row, i)));
            if (canAct.Any)
            {
                Releverage(ref actions, canAct & (tick.Uniform(GetDraw(row), i) < race.InTick), row, i);
                changedRows = Rows;
            }
        }

        RecordActions(actions, changedRows, i);
        return isLate;
    }

    /// <summary>Lets the owners that were slower than keepers defend what is left of their positions.</summary>
    public void DefendLate(in Tick tick, ref BorrowerActions actions, Mask isLate, in BorrowerRace race, int i)
    {
        var (changedRows, _) = DefendWeakCohorts(tick, ref actions, isLate, race with { IsOver = true }, i);
        RecordActions(actions, changedRows, i);
    }

    private (int ChangedRows, Mask IsLate) DefendWeakCohorts(
        in Tick tick, ref BorrowerActions actions, Mask isOpen, in BorrowerRace race, int i)
    {
        var scaledPrice = actions.Price / DebtIndex[i];
        var changedRows = 0;
        Mask isLate = false;
        for (var row = 0; row < Rows; row++)
        {
            var limit = CohortCollateral[row, i] * scaledPrice * rules.Threshold;
            var isWeak = limit < CohortDebt[row, i] * p.TopUpHealthFactor;
            if (isWeak.None)
            {
                break;
            }

            var (collateral, debt, _) = GetCohort(row, i);
            var isWorthRescuing = p.Policy == BorrowerPolicy.Sell
                ? CohortSells[row, i] & actions.HasEquity(collateral, debt, p.BotCost)
                : actions.IsWorthRescuing(p.Policy, collateral, debt, CohortCash[row, i], p.BotCost);
            var canAct = isWeak & isOpen & isWorthRescuing
                & (limit < CohortDebt[row, i] * p.GetDefenceHealth(GetChosenHealth(row, i)));
            if (canAct.Any)
            {
                var (acts, actsLater) = race.Decide(tick.Uniform(GetDraw(row), i), limit < CohortDebt[row, i]);
                isLate |= canAct & actsLater;
                RestoreHealth(ref actions, canAct & acts, row, i);
                changedRows = row + 1;
            }
        }

        return (changedRows, isLate);
    }

    private void RecordActions(in BorrowerActions actions, int changedRows, int i)
    {
        Collateral[i] += actions.Pledged - actions.Withdrawn;
        BorrowersDebt[i] = Vec.Max(BorrowersDebt[i] + (actions.Borrowed + actions.Fees) - actions.Repaid, 0);
        PenaltySaved[i] -= actions.SwapCost * actions.DebtUnitPrice;
        Defended[i] += (actions.Repaid + Vec.Where(!(actions.Borrowed > 0), actions.Pledged * actions.MarketPrice))
            * actions.DebtUnitPrice;

        // Liquidation stops at the first cohort that is healthy on all paths, so the cohorts must be sorted.
        Sort(changedRows, i);
    }

    private static int GetDraw(int row) =>
        FirstDraw + row < Loans.FirstProtocolDraw ? FirstDraw + row : LaterDrawOffset + row;

    /// <summary>Repays debt with the proceeds of a sale at the venue, and with cash if saleShare is below 1.</summary>
    private void SellCollateral(ref BorrowerActions actions, Mask acts, int row, int i)
    {
        var collateral = CohortCollateral[row, i];
        var scaledDebt = CohortDebt[row, i];
        var debt = scaledDebt * DebtIndex[i];
        var target = p.GetDefenceTarget(GetChosenHealth(row, i)) / rules.Threshold;
        var wantedCash = actions.CashToReach(target, collateral, debt, p.SaleShare);
        var cash = Vec.Where(acts, Vec.Min(wantedCash, CohortCash[row, i]));
        var (sold, proceeds) = actions.SellToReach(acts, target, collateral, debt - cash);
        var repaid = Vec.Min(cash + proceeds, debt);
        CohortCash[row, i] -= cash;
        CohortCollateral[row, i] = collateral - sold;
        CohortDebt[row, i] = Vec.Max(scaledDebt - repaid / DebtIndex[i], 0);
        actions.Repaid += repaid;
        actions.Withdrawn += sold;
        actions.SwapCost += Vec.Max(sold * actions.MarketPrice - proceeds, 0);

        // A shallow venue spreads a rescue over several ticks. Count it once, when it is complete.
        var limit = (collateral - sold) * actions.Price * rules.Threshold;
        var isComplete = limit >= (debt - repaid) * p.GetDefenceHealth(GetChosenHealth(row, i));
        RecordAvoidedPenalty(acts & isComplete, collateral, scaledDebt, debt, i);
    }

    private void RestoreHealth(ref BorrowerActions actions, Mask acts, int row, int i)
    {
        if (p.Policy == BorrowerPolicy.Sell)
        {
            SellCollateral(ref actions, acts, row, i);
            return;
        }

        ref var collateral = ref CohortCollateral[row, i];
        ref var scaledDebt = ref CohortDebt[row, i];
        var debt = scaledDebt * DebtIndex[i];
        var value = collateral * actions.Price;
        var cash = CohortCash[row, i];
        acts &= p.Policy == BorrowerPolicy.TopUp ? actions.SupplyCapacity > 0 : acts;
        RecordAvoidedPenalty(acts, collateral, scaledDebt, debt, i);
        var target = p.GetDefenceTarget(GetChosenHealth(row, i)) / rules.Threshold;
        switch (p.Policy)
        {
            case BorrowerPolicy.TopUp:
                var premium = actions.OraclePremium;
                var added = Vec.Where(
                    acts, Vec.Min(target * debt - value, Vec.Min(cash * premium, actions.SupplyCapacity)));
                collateral += added / actions.Price;
                CohortCash[row, i] = Vec.Select(added < cash * premium, cash - added / premium, 0);
                actions.Pledged += added / actions.Price;
                actions.SupplyCapacity -= added;
                break;
            case BorrowerPolicy.Repay:
                var repaid = Vec.Where(acts, Vec.Min(debt - value * (1 / target), cash));
                scaledDebt -= repaid / DebtIndex[i];
                CohortCash[row, i] -= repaid;
                actions.Repaid += repaid;
                break;
            default:
                var saleCost = actions.SaleCostAtOracle(p.BotCost);
                var neededRepayment = FixedSpread.RebalanceDown(value, debt, target, saleCost);
                var maxProceeds = actions.Withdrawable * actions.MarketPrice * (1 - p.BotCost);
                var swapped = Vec.Where(acts, Vec.Min(neededRepayment, Vec.Min(debt, maxProceeds)));
                var sold = Vec.Min(swapped / (actions.MarketPrice * (1 - p.BotCost)), collateral);
                collateral -= sold;
                scaledDebt = Vec.Max(scaledDebt - swapped / DebtIndex[i], 0);
                actions.Repaid += swapped;
                actions.Withdrawn += sold;
                actions.SwapCost += Vec.Max(sold * actions.MarketPrice - swapped, 0);
                break;
        }
    }

    private void Releverage(ref BorrowerActions actions, Mask acts, int row, int i)
    {
        var debt = CohortDebt[row, i] * DebtIndex[i];
        var value = CohortCollateral[row, i] * actions.Price;
        var fee = actions.LoanFee;
        var target = p.GetReleverageTarget(GetChosenHealth(row, i)) / rules.Threshold;
        var wanted = actions.LoanToReach(target, value, debt, p.BotCost);
        var available = Vec.Min(actions.Cash, actions.SupplyCapacity / actions.OraclePremium);
        var maxLoan = Vec.Min((value * rules.LoanToValue - debt) / (1 + fee), available);
        var borrowed = Vec.Where(acts, Vec.Max(Vec.Min(wanted, maxLoan), 0));
        var bought = borrowed * (1 - p.BotCost) / actions.MarketPrice;
        CohortCollateral[row, i] += bought;
        CohortDebt[row, i] += borrowed * (1 + fee) / DebtIndex[i];
        actions.Cash -= borrowed;
        actions.SupplyCapacity -= borrowed * actions.OraclePremium;
        actions.Borrowed += borrowed;
        actions.Fees += borrowed * fee;
        actions.Pledged += bought;
    }

    /// <summary>
    /// Records the price at which defended positions would otherwise have been liquidated, and the penalty they would
    /// have paid.
    /// </summary>
    /// <remarks>
    /// All these prices lie within a factor of topUpHealthFactor of the lowest price so far, so one mean price is
    /// enough.
    /// </remarks>
    private void RecordAvoidedPenalty(Mask acts, Vec collateral, Vec scaledDebt, Vec debt, int i)
    {
        var avoided = Vec.Where(acts, debt * rules.PenaltyPerDebt);
        var totalPenalty = RescuedPenalty[i] + avoided;
        var weighted = Vec.Where(acts, scaledDebt / (collateral * rules.Threshold) * avoided);
        RescuedPrice[i] = Vec.Where(totalPenalty > 0, (RescuedPrice[i] * RescuedPenalty[i] + weighted) / totalPenalty);
        RescuedPenalty[i] = totalPenalty;
    }

    /// <summary>Adds to a loss the debt that positions owe in excess of their collateral value at a price.</summary>
    public Vec AddShortfall(Vec loss, Vec price, int i)
    {
        for (var row = 0; row < Rows; row++)
        {
            var shortfall = CohortDebt[row, i] * DebtIndex[i] - CohortCollateral[row, i] * price;

            // Cohorts are sorted by ascending ratio, so no later cohort has a shortfall.
            if ((shortfall > 0).None)
            {
                break;
            }

            loss += Vec.Max(shortfall, 0);
        }

        return loss;
    }

    /// <summary>
    /// Arranges the balances of the liquidatable cohorts by keepers' priority, until <see cref="RestoreOrder"/>.
    /// </summary>
    internal void ArrangeForKeepers(Vec price, Mask paths, int i)
    {
        if (_keeperOrder is null)
        {
            return;
        }

        var counts = Vec.Zero;
        var largest = HasBook ? 0 : Math.Max(_syntheticCohorts[^1].Debt, p.PositionSize);
        for (var row = 0; row < Rows && paths.Any; row++)
        {
            var value = CohortCollateral[row, i] * price;
            paths &= (value > 0) & rules.IsLiquidatable(value, CohortDebt[row, i] * DebtIndex[i], recoveryRatio: 0);
            counts += paths.ToIndicator();
            var rank = HasBook ? CohortRank[row, i] : row + Vec.Where(CohortSize[row, i] < largest, Rows);
            _keeperOrder.SetRank(row, rank);
        }

        _keeperOrder.Arrange(counts, i);
    }

    /// <summary>Undoes <see cref="ArrangeForKeepers"/>.</summary>
    internal void RestoreOrder() => _keeperOrder?.Restore();

    /// <summary>Sorts the cohorts by ascending collateral ratio, with debt-free cohorts last.</summary>
    /// <param name="changedRows">Number of rows at the front that may be out of order.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public void Sort(int changedRows, int i)
    {
        // The first call comes from Start, so no tick allocates.
        _sorter ??= new CohortSorter(
            CohortCollateral, CohortDebt, CohortCash, CohortSize, CohortAccounts, CohortSells, CohortRank,
            CohortHealth);
        _sorter.Sort(changedRows, i);
    }

    /// <summary>
    /// Updates the prices, per unit of the debt index, at which a borrower or keeper next has reason to act.
    /// </summary>
    public void UpdateTriggerPrices(int i)
    {
        // The factors 1 + 1e-12 and 1 - 1e-12 keep rounding errors from delaying a trigger.
        var liquidationRatio = 1 / rules.Threshold * (1 + 1e-12);
        Vec weakestCollateral = CohortCollateral[0, i];
        Trigger[i] = Vec.Where(weakestCollateral > 0, CohortDebt[0, i] / weakestCollateral * liquidationRatio);
        if (p.Policy != BorrowerPolicy.Passive)
        {
            var defencePrice = DebtPerToken(0, 1, i) * (liquidationRatio * p.TopUpHealthFactor);
            Trigger[i] = Vec.Max(Vec.Max(Trigger[i], defencePrice), RescuedPrice[i]);
        }

        if (p.Policy == BorrowerPolicy.Band)
        {
            var strongest = DebtPerToken(Rows - 1, -1, i);
            var releveragePrice = strongest * (p.ReleverageHealthFactor / rules.Threshold * (1 - 1e-12));
            ReleverageTrigger[i] = Vec.Select(strongest > 0, releveragePrice, UnreachablePrice);
        }
    }

    /// <summary>
    /// Returns the debt per token of the first cohort that has collateral and the means to act, searching from a row in
    /// the given direction.
    /// </summary>
    private Vec DebtPerToken(int row, int step, int i)
    {
        var found = Vec.Zero;
        for (; row >= 0 && row < Rows && !(found > 0).All; row += step)
        {
            var hasMeans = p.Policy == BorrowerPolicy.Sell ? CohortSells[row, i] : CohortCash[row, i] > 0;
            var canAct = (CohortCollateral[row, i] > 0) & hasMeans;
            found = Vec.Select(found > 0, found, Vec.Where(canAct, CohortDebt[row, i] / CohortCollateral[row, i]));
        }

        return found;
    }
}
