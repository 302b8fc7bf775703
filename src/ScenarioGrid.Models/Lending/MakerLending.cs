using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Lending.Parts;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Lending;

/// <summary>
/// Maker vaults that mint a stablecoin. Unsafe vaults are liquidated in English auctions, which Maker calls flip, or in
/// Dutch auctions, which it calls clip.
/// </summary>
/// <remarks>
/// <para>C is a vault's collateral, D its debt and P the oracle price:</para>
/// <code>
/// liquidated if     C * P &lt; liquidationRatio * D
/// amount to raise   D * (1 + penalty)
/// bad debt          max(D - auction proceeds, 0)
/// </code>
/// <para>
/// Liquidations pause while the open auctions have to raise the maximum amount, which Maker calls the hole. Proceeds
/// above D go to the reserve. Bad debt is paid by the reserve, then by the insurance fund (Maker's surplus buffer),
/// then by minting governance tokens at a stressed price. The stablecoin's holders bear the rest.
/// </para>
/// <para>
/// As in the contracts, a vault that does not fit into the hole is liquidated in part. Maker's minimum debt (dust) is
/// not modelled, so a partial liquidation or purchase can leave a smaller remainder than the contracts allow.
/// </para>
/// <para>
/// At the end of the run, bad debt includes the expected loss from finishing the open auctions and from auctioning all
/// unsafe vaults, at the final prices and depth. Keepers that are late or refuse a vault only postpone that loss.
/// </para>
/// <para>
/// Cash is the unused debt ceiling. If the oracle is delayed by an hour (the Oracle Security Module), vaults are
/// liquidated at an outdated price. Keepers need capital to bid in flip auctions, but can borrow it for clip auctions.
/// Maker does not check the age of a price.
/// </para>
/// <para>
/// To model Maker in 2020, set auction to flip, hole to 1e12 and initialInsuranceFund to 500k USD. The defaults model
/// the Liquidations 2.0 system of 2021.
/// </para>
/// <para>Source: dss, cat.sol and dog.sol.</para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   feed: {kind: push-feed, market: eth}
///   pool: {kind: constant-product-venue, market: eth}
///   ethereum: {kind: proof-of-stake-chain}
///   vaults: {kind: maker-lending, oracle: feed, router: pool, chain: ethereum,
///     debt: 100M USD, liquidationRatio: 1.5, penalty: 13 %}
/// </code></example>
[Component("maker-lending", Family.Lending)]
[Protocol("Maker", "MakerDAO", "Sky", Scope = "Follows its vaults and collateral auctions.")]
[OracleMatchesVenue]
[ResponseHasPolicy]
[MainParameters(
    "debt", "liquidationRatio", "penalty", "auction", "hole", "topMultiple", "cut", "stepTime", "initialInsuranceFund",
    "keeperCapital")]
[MainMeasures("badDebt", "peakBadDebt", "liquidated", "zeroBidShare", "capitalEfficiency")]
public sealed class MakerLending(MakerLending.Parameters p)
    : Component, IPositionHolder, IDepthClaimant, ICoverRecipient, IPairLender
{
    /// <summary>Largest limit on open auctions, which no book reaches.</summary>
    private const double MaxHole = 1e12;

    private readonly AuctionForecast _forecast = new(p.Auctions, p.Loans.Liquidators);

    /// <summary>Defaults are Maker's main ETH vault type, ETH-A, under Liquidations 2.0.</summary>
    public sealed record Parameters : IConstrainedParameters, IDataDependentParameters, IExactFigures
    {
        /// <summary>Collateral ratio below which a vault is liquidated (ETH-A: 150 %).</summary>
        [RiskTerm(Looser.Lower, BookTerm.LiquidationThreshold, UsedIf = nameof(Borrowers.Parameters.BorrowersAdapt))]
        [Sourced("Maker")]
        [Bounds(1.001, 10)] public Quantity<Number> LiquidationRatio { get; init; } = new(1.5);

        /// <summary>
        /// Ratio for which the synthetic borrowers opened their positions. It defaults to the liquidationRatio
        /// under current, or else in the scenario. With none, or if borrowersAdapt is true, the positions are built for
        /// each configuration's own value.
        /// </summary>
        [Bounds(1.001, 10, AllowsNone = true), DefaultsToBaseValue("liquidationRatio")]
        public Quantity<Number> BookRatio { get; init; } = new(Quantity.None);

        /// <summary>Liquidation penalty, added to the debt that an auction must raise (13 %).</summary>
        [Sourced("Maker")]
        [Bounds(0, 0.5)] public Quantity<Fraction> Penalty { get; init; } = new(0.13);

        /// <summary>Yearly fee on debt (4 %, unverified).</summary>
        [Bounds(0, 1)] public Quantity<PerYear> StabilityFee { get; init; } = new(0.04);

        /// <summary>
        /// Maximum amount that open auctions may have to raise at one time. Maker calls it the hole (35M for ETH vault
        /// types). With positions, there is no practical limit by default.
        /// </summary>
        [Sourced("Maker")] [RiskTerm(Looser.Neither)]
        [Bounds(1e3, MaxHole)] public Quantity<Usd> Hole { get; init; } = new(35e6);

        public Auctions.Parameters Auctions { get; init; } = new();

        /// <summary>
        /// Loan parameters for ETH-A vaults, with a surplus buffer, mintable governance tokens and keepers that use
        /// static gas bids.
        /// </summary>
        public Loans.Parameters Loans { get; init; } = new()
        {
            Borrowers = new() { RatioHigh = new(8) },
            Liquidators = new() { GasPolicy = KeeperGasPolicy.Static },
            LoanPool = new() { InitialUtilisation = new(0.8) },
        };

        internal LoanRules Rules => new(
            1 / LiquidationRatio, 1 / LiquidationRatio, Penalty, RateCurve.Flat(StabilityFee))
        {
            BookThreshold = 1 / (BookRatio.IsNone ? LiquidationRatio : BookRatio),
            MintsBorrowedToken = true,
        };

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check() => Loans.Check(Rules);

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> GetWarnings() =>
            Loans.GetWarnings(Rules, "liquidationRatio");

        /// <inheritdoc/>
        public IEnumerable<ExactFigure> GetFigures(IWiredInstance self) =>
            LenderFigures.List(Loans.Borrowers.Positions, GetBook);

        /// <inheritdoc/>
        public PositionBook? GetBook() => ConfiguredBook.Find(Loans, Rules, Penalty);

        /// <inheritdoc/>
        public void Adapt(ParameterChanges changes)
        {
            ArgumentNullException.ThrowIfNull(changes);
            LoanChecks.ExcludeBookThreshold(changes, "bookRatio");
            if (Loans.Pair is not { } book)
            {
                return;
            }

            var collateral = book.Collateral;
            book.SetDefaults(changes, Rules);
            changes.SetDefault("liquidationRatio", 1 / collateral.Threshold);
            changes.SetDefault("penalty", collateral.Bonus);
            changes.SetDefault("hole", MaxHole);
        }
    }

    public Loans Loans { get; } = new(BorrowerDraws.Apply(StartingLoans.Fill(p.Loans, p.Rules), p.Rules), p.Rules);

    public Auctions Auctions { get; } = new(p.Auctions, p.Loans.Liquidators);

    /// <summary>Cumulative proceeds of auctions.</summary>
    [Bounds(0)] public Lane<Usd> Recovered { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Cumulative penalties collected: auction proceeds in excess of the debt.</summary>
    [Bounds(0)] public Lane<Usd> Surplus { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>
    /// Cumulative collateral returned to vault owners after auctions raised the debt and the penalty.
    /// </summary>
    [Bounds(0)] public Lane<Token> Returned { get; } = Lane.Output<Token>(0, Aggregation.Final);

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => Loans.InitialDebt;

    /// <inheritdoc/>
    public override IEnumerable<string> CheckStart() => Loans.CheckStart();

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) => [LiquidationTicks.StagedLoans];

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) => LiquidationTicks.CascadeTime + Auctions.Duration;

    /// <inheritdoc/>
    public (double Liquidatable, double Total) GetNewlyLiquidatable(Component current) =>
        Loans.GetNewlyLiquidatable(((MakerLending)current).Loans);

    /// <inheritdoc/>
    public void ClaimDepth(in Tick tick, int i)
    {
        // The last tick also forecasts the sale of the backlog.
        var auctioned = tick.IsLast ? GetBacklog(i).Tokens : Auctions.GetTokensOnSale(tick, Loans, i);
        Loans.ClaimDepth(tick, offered: 0, Vec.Where(auctioned > 0, auctioned), i);
        Loans.ClaimBlockSpace(tick, recoveryRatio: 0, i);
    }

    /// <inheritdoc/>
    public void ConfirmClaims(int i) => Loans.Liquidators.ConfirmSales(i);

    /// <inheritdoc/>
    public void SettleCover(in Tick tick, int i) => Loans.LoanPool.SettleCover(tick, Loans, i);

    protected override void Start(in Tick tick, int i) => Loans.Start(tick, i);

    protected override void Step(in Tick tick, int i)
    {
        var mayLiquidate = Loans.Begin(tick, i);
        if ((Auctions.AuctionCollateral[i] > 0).Any)
        {
            Auctions.Advance(tick, Loans, out var sale, i);
            var cost = sale.Paid * (1 + p.Loans.Liquidators.FlashFee) + sale.Gas - sale.EarlierValue;
            Loans.RecordKeeperPurchase(sale.Taken + sale.Returned, sale.Taken, sale.Paid, cost, i);
            Loans.LoanPool.AddCash(-sale.Refunded, i);

            // Proceeds above the debt are the penalty, which the owner loses too.
            var repaidOrRefunded = sale.Paid - sale.Surplus;
            Loans.BonusPaid[i] += sale.Taken * Loans.MarketPrice(i) + sale.EarlierValue - repaidOrRefunded;
            Loans.LoanPool.Reserve[i] += sale.Surplus;
            Recovered[i] += sale.Paid - sale.Refunded;
            Returned[i] += sale.Returned + sale.Refunded / Loans.MarketPrice(i);
            Surplus[i] += sale.Surplus;
            Loans.RealiseLoss(sale.Lost, i);
        }

        // Vaults are seized at the prices at the end of the tick, so their auctions start then.
        if (mayLiquidate)
        {
            LiquidateVaults(tick, i);
        }

        if (tick.IsLast)
        {
            Loans.BonusPaid[i] += Auctions.SettleAt(new(Loans.MarketPrice(i)), i).Penalty;
        }

        Loans.End(tick, tick.IsLast ? GetBacklogLoss(i) : GetAuctionLoss(i), i);
    }

    /// <summary>Returns the loss on open auctions at the market price.</summary>
    private Vec GetAuctionLoss(int i)
    {
        var hasLots = Auctions.AuctionCollateral[i] > 0;
        return hasLots.Any ? Vec.Where(hasLots, Auctions.SettleAt(new(Loans.MarketPrice(i)), i).Loss) : 0;
    }

    /// <summary>
    /// Returns the expected loss from finishing the open auctions and auctioning all unsafe vaults. It excludes the
    /// shortfall of these vaults at the sale value, which the loans report.
    /// </summary>
    private Vec GetBacklogLoss(int i)
    {
        var backlog = GetBacklog(i);
        var hasBacklog = backlog.Tokens > 0;
        if (hasBacklog.None)
        {
            return 0;
        }

        var outcome = _forecast.Compute(Auctions, Loans, backlog, i);
        var saleValue = Loans.RefilledValue(i);
        var loss = Auctions.SettleAt(outcome, i).Loss;
        for (var row = 0; row <= Loans.Borrowers.Rows; row++)
        {
            var (collateral, debt, size) = GetUnsafeVaults(row, i);
            var shortfall = Vec.Max(debt - collateral * saleValue, 0);
            loss += Vec.Max(outcome.GetLoss(collateral, debt, debt / size) - shortfall, 0);
        }

        return Vec.Where(hasBacklog, loss);
    }

    /// <summary>Returns the part of the open auctions and unsafe vaults that can be auctioned at one time.</summary>
    private AuctionBacklog GetBacklog(int i)
    {
        var tokens = Auctions.AuctionCollateral[i];
        var tab = Auctions.InAuction[i];
        var vaults = Auctions.GetVaultCount(i);
        for (var row = 0; row <= Loans.Borrowers.Rows; row++)
        {
            var (collateral, debt, size) = GetUnsafeVaults(row, i);
            tokens += collateral;
            tab += debt * (1 + p.Penalty);
            vaults += debt / size;
        }

        var share = Vec.Min(p.Hole / tab, 1);
        return new AuctionBacklog(share * tokens, share * tab, share * vaults);
    }

    /// <summary>
    /// Returns a cohort, which is empty on the paths where it is safe. The attacker's vault follows the last cohort.
    /// </summary>
    private CohortBalances GetUnsafeVaults(int row, int i)
    {
        var (collateral, debt, size) = row < Loans.Borrowers.Rows
            ? Loans.Borrowers.GetCohort(row, i)
            : new CohortBalances(Loans.AttackerCollateral[i], Loans.AttackerDebt[i], Loans.AttackerDebt[i]);
        var isUnsafe = (collateral * Loans.Price(i) < debt * p.LiquidationRatio) & (collateral > 0);
        return new(Vec.Where(isUnsafe, collateral), Vec.Where(isUnsafe, debt), Vec.Select(isUnsafe, size, 1));
    }

    /// <summary>
    /// Seizes unsafe vaults and starts their auctions if that pays for the gas, up to the limit on open auctions.
    /// </summary>
    private void LiquidateVaults(in Tick tick, int i)
    {
        var context = Loans.BeginLiquidations(tick, i);
        var vault = default(Position);
        var amountToRaise = Auctions.InAuction[i];
        while (Loans.MoveToNextLiquidatable(ref vault, ref context, i))
        {
            var shareWithinLimit = Vec.Max(p.Hole - amountToRaise, 0) / (vault.Debt * (1 + p.Penalty));
            var maxShare = Vec.Min(context.ShareWithinBlockCapacity(vault), shareWithinLimit);
            var valuePerVault = vault.Collateral / vault.Debt * vault.Size * context.MarketPrice;
            var paysForGas = Auctions.GetStartingIncome(valuePerVault, vault.Size * (1 + p.Penalty)) >= context.GasCost;
            var share = Vec.Where(vault.IsLiquidatable & context.CanAct & paysForGas, maxShare);
            var (closedDebt, seized) = context.Seize(ref vault, share);
            Auctions.AuctionedVaults.Seize(seized, closedDebt, context.MarketPrice);
            context.Absorbed += closedDebt;
            amountToRaise += closedDebt * (1 + p.Penalty);
        }

        // The owners' loss is known only when the auctions end, so cancel the amount that EndLiquidations adds.
        Loans.BonusPaid[i] -= context.Seized * context.MarketPrice - context.Absorbed;
        Auctions.StartAuctions(Loans, context, p.Penalty, i);
        Loans.EndLiquidations(context, i);
    }
}
