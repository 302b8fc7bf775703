using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Lending;

/// <summary>Vaults that mint a stablecoin; what fails is auctioned: Maker, English or Dutch.</summary>
/// <remarks>
/// <para>Collateral C, debt D, oracle price P, penalty c, venue with 1 - fee g and reserves x, y:</para>
/// <code>
/// bark        where C P &lt; liquidationRatio D: C goes to an auction that has to raise D (1 + c), within the hole
/// bad debt    D less what was raised, when a lot is gone; what is raised above D goes to the reserve
/// waterfall   reserve (fees and penalties), surplus buffer, minted tokens at a stressed price, holders
/// </code>
/// <para>Cash is room under the debt ceiling. With an oracle that is an hour late (the security module) vaults are
/// barked at a price that the market has left. Keepers of flips need capital, those of clips may borrow it. Maker
/// does not check the age of a price.</para>
/// <para>Maker of 2020: auction flip, hole 1e12, insuranceStart 500k USD. LIQ-2.0: the defaults.</para>
/// <para>Source: dss, cat.sol and dog.sol.</para>
/// </remarks>
[Component("maker-lending", Family.Lending)]
public sealed class MakerLending(MakerLending.Parameters p) : Component
{
    /// <summary>Defaults are ETH-A of LIQ-2.0.</summary>
    public sealed record Parameters : IChecked
    {
        /// <summary>Collateral value over debt below which a vault is liquidated (ETH-A: 150 %).</summary>
        [Bounds(1.001, 10)] public Quantity<Number> LiquidationRatio { get; init; } = new(1.5);

        /// <summary>Penalty added to the debt to raise (13 %).</summary>
        [Bounds(0, 0.5)] public Quantity<Fraction> Penalty { get; init; } = new(0.13);

        /// <summary>Yearly fee on debt (4 %, unverified).</summary>
        [Bounds(0, 1)] public Quantity<PerYear> StabilityFee { get; init; } = new(0.04);

        /// <summary>Debt that may be in auctions at a time (35M for ETH types).</summary>
        [Bounds(1e3, 1e12)] public Quantity<Usd> Hole { get; init; } = new(35e6);

        public Auctions.Parameters Auctions { get; init; } = new();

        /// <summary>Vaults of ETH-A: a surplus buffer, tokens to mint, keepers who set gas by hand.</summary>
        public Loans.Parameters Loans { get; init; } = new()
        {
            Borrowers = new() { RatioHigh = new(8) },
            Liquidators = new() { GasPolicy = KeeperGas.Static },
            LoanPool = new() { InsuranceStart = new(500_000), UtilisationStart = new(0.8), MintCapacity = new(300e6) },
        };

        internal LoanRules Rules =>
            new(1 / LiquidationRatio, 1 / LiquidationRatio, Penalty, RateCurve.Flat(StabilityFee)) { Mints = true };

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check() => Loans.Check(1 / LiquidationRatio);
    }

    public Loans Loans { get; } = new(p.Loans, p.Rules);

    public Auctions Auctions { get; } = new(p.Auctions, p.Loans.Liquidators);

    /// <summary>Dollars raised by auctions so far.</summary>
    [Bounds(0)] public Lane<Usd> Recovered { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Raised above the debts so far: penalties.</summary>
    [Bounds(0)] public Lane<Usd> Surplus { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Collateral that went back to owners of vaults after the tab was raised, so far.</summary>
    [Bounds(0)] public Lane<Token> Returned { get; } = Lane.Output<Token>(0, Over.Final);

    protected override void Start(in Tick tick, int i) => Loans.Start(tick, i);

    protected override void Step(in Tick tick, int i)
    {
        if (Loans.Begin(tick, i))
        {
            Bark(tick, i);
        }

        if ((Auctions.AuctionCollateral[i] > 0).Any)
        {
            Auctions.Proceed(tick, Loans, out var sale, i);
            var cost = sale.Paid * (1 + p.Loans.Liquidators.FlashFee) + sale.Gas;
            Loans.Resell(sale.Taken + sale.Back, sale.Taken, sale.Paid, cost, i);

            // Proceeds above the debt are the penalty, which the owner loses too.
            var debtRepaid = sale.Paid - sale.Surplus;
            Loans.BonusPaid[i] += sale.Taken * Loans.MarketPrice(i) - debtRepaid;
            Loans.LoanPool.Reserve[i] += sale.Surplus;
            Recovered[i] += sale.Paid;
            Returned[i] += sale.Back;
            Surplus[i] += sale.Surplus;
            Loans.Lose(sale.Lost, i);
        }

        if (tick.IsLast)
        {
            Loans.BonusPaid[i] += Auctions.PenaltiesAt(Loans.MarketPrice(i), i);
        }

        Loans.End(tick, tick.IsLast ? Auctions.LossAt(Loans.SaleValue(i), i) : 0, i);
    }

    /// <summary>Seizes vaults that fail, as long as there is room in the hole, and puts them up for auction.</summary>
    private void Bark(in Tick tick, int i)
    {
        var (desk, vault, tabs) = (Loans.Open(tick, i), default(Position), Auctions.InAuction[i]);
        while (Loans.Next(ref vault, ref desk, i))
        {
            var room = Vec.Max(p.Hole - tabs, 0) / (vault.Debt * (1 + p.Penalty));
            var share = Vec.Where(vault.Under & desk.CanAct, Vec.Min(desk.Room(vault), room));
            var (gone, _) = desk.TakeOut(ref vault, share);
            desk.Absorbed += gone;
            tabs += gone * (1 + p.Penalty);
        }

        Loans.BonusPaid[i] -= desk.Seized * desk.MarketPrice - desk.Absorbed;
        Auctions.Put(Loans, desk, p.Penalty, i);
        Loans.Book(desk, i);
    }
}
