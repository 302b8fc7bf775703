using ScenarioGrid.Models.Formulas.Fees;

namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>How seized collateral is auctioned.</summary>
public enum AuctionKind
{
    /// <summary>English: bids rise until nobody answers (Maker until 2021).</summary>
    Flip,

    /// <summary>Dutch: the price falls until somebody takes (LIQ-2.0).</summary>
    Clip,
}

/// <summary>Auctions of collateral that a lender has seized, in batches of alike lots.</summary>
/// <remarks>
/// <para>A lot has to raise a tab; g is 1 - fee of the venue, x and y its reserves:</para>
/// <code>
/// flip    after bidTime each lot has n bidders, n Poisson of mean
///           bidders Phi(ln(bid / gas)) (1 - (1 - inclusion)^blocks) (1 - exp(-bidTime / latency)) (1 - rejected)
///           times the share of the tab that keepers can fund
///         n = 0: bids are awaited for another bidTime; after auctionTime a keeper must start the lot again
///         n = 1: the lot goes for nothing
///         n &gt; 1: with v = g y/(x + g q) (1 - bidMargin E[2/(n+1)]) a token of the runner-up and beg = 1 +
///         bidStep, v lot/beg for the lot, or the tab for min(lot, beg tab/v); the rest goes back to its owner
/// clip    price(t) from topMultiple P down: top cut^floor(t/step), top (1 - t/lineTime) or top cut^(t/step);
///         keepers take q tokens while g x y/(x + g q)^2 &gt;= price (1 + margin + flash fee) + gas a token;
///         started again after tail or below cusp, for tip + chip tab
/// </code>
/// <para>Lots are in 16 batches of alike ones; when all are in use, new lots join the youngest. Lots that
/// fail to sell keep their place.</para>
/// <para>Source: dss, flip.sol, clip.sol, abaci.sol; whiterabbit, "Black Thursday for MakerDAO" for the share of 36 %;
/// bidders: own derivation.</para>
/// </remarks>
public sealed class Auctions(Auctions.Parameters p, Liquidators.Parameters keepers) : Part
{
    private const int Slots = 16, SaleDraw = Loans.OwnDraw, NobodyDraw = SaleDraw + 1, SoleDraw = NobodyDraw + Slots;

    public sealed record Parameters : PartParameters
    {
        /// <summary>How seized collateral is sold.</summary>
        public AuctionKind Auction { get; init; } = AuctionKind.Clip;

        /// <summary>Flip: collateral of one auction (50 ETH).</summary>
        [Bounds(0.01, 1e6)] public Quantity<Token> LotSize { get; init; } = new(50);

        /// <summary>Flip: time without a higher bid after which a lot is sold (10 minutes, unverified).</summary>
        [Bounds(60, 86_400)] public Quantity<Second> BidTime { get; init; } = new(600);

        /// <summary>Flip: time in which a lot takes bids before a keeper must start it again (6 h in March 2020,
        /// unverified; 2 days in the code).</summary>
        [Bounds(60, 2_592_000)] public Quantity<Second> AuctionTime { get; init; } = new(21_600);

        /// <summary>Flip: least rise of a bid over the last (5 % in the code, 3 % in March 2020, unverified); 0 lets
        /// bids rise by any amount.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> BidStep { get; init; } = new(0);

        /// <summary>Flip: bidders per auction when all are able to bid. With 7.31, 1 % of lots find a single bidder
        /// when gas is as usual, and 36 %, as in March 2020, when it is six times as dear.</summary>
        [Bounds(0, 1000)] public Quantity<Count> Bidders { get; init; } = new(7.31);

        /// <summary>Flip: margins that bidders want, even from 0 to this share of the price (10 %).</summary>
        [Bounds(0, 0.9)] public Quantity<Fraction> BidMargin { get; init; } = new(0.1);

        /// <summary>Clip: price at the start over the oracle's (1.2 to 1.3).</summary>
        [Bounds(0.5, 3)] public Quantity<Number> TopMultiple { get; init; } = new(1.2);

        /// <summary>Clip: how the price falls.</summary>
        public AuctionPrice PriceForm { get; init; }

        /// <summary>Clip: factor on the price per step of a stair (99 %).</summary>
        [Bounds(0.5, 0.99999)] public Quantity<Fraction> Cut { get; init; } = new(0.99);

        /// <summary>Clip: seconds of a step (90 s); an exponential falls by the cut in each.</summary>
        [Bounds(1, 3600)] public Quantity<Second> StepTime { get; init; } = new(90);

        /// <summary>Clip: time in which a straight line falls to nothing (assumption).</summary>
        [Bounds(60, 604_800)] public Quantity<Second> LineTime { get; init; } = new(7200);

        /// <summary>Clip: time after which an auction starts again (8400 s, unverified).</summary>
        [Bounds(60, 604_800)] public Quantity<Second> Tail { get; init; } = new(8400);

        /// <summary>Clip: share of the first price at which an auction starts again (40 %, unverified).</summary>
        [Bounds(0, 0.99)] public Quantity<Fraction> Cusp { get; init; } = new(0.4);

        /// <summary>Clip: what a keeper is paid for a start (300, unverified).</summary>
        [Bounds(0, 1e5)] public Quantity<Usd> Tip { get; init; } = new(300);

        /// <summary>Clip: share of the tab a keeper is paid for a start (0.1 %, unverified).</summary>
        [Bounds(0, 0.1)] public Quantity<Fraction> Chip { get; init; } = new(0.001);

        /// <summary>Clip: smallest tab a bid may leave behind (assumption).</summary>
        [Bounds(0, 1e6)] public Quantity<Usd> Dust { get; init; } = new(5000);
    }

    /// <summary>What keepers can take from all auctions in a tick, and what they take; collateral that goes back to
    /// owners, and what is raised short of debts and beyond them.</summary>
    public struct Sale
    {
        public Vec X, Y, Gamma, Capital, Sold;
        public Vec Taken, Paid, Gas, Back, Lost, Surplus;
        public Mask Acts;

        public void Add(Vec taken, Vec paid, Vec back, Vec gas)
        {
            Taken += taken;
            Sold += taken;
            Paid += paid;
            Back += back;
            Gas += gas;
            Capital = Vec.Max(Capital - paid, 0);
        }
    }

    /// <summary>Dollars each batch of auctions still has to raise, penalty included.</summary>
    public Lane<Usd> AuctionTab { get; } = Lane.State<Usd>(0, Slots);

    /// <summary>Collateral of each batch.</summary>
    public Lane<Token> AuctionLot { get; } = Lane.State<Token>(0, Slots);

    /// <summary>Debt of each batch less what it has raised; below 0 when penalties have come in.</summary>
    public Lane<Usd> AuctionOwed { get; } = Lane.State<Usd>(0, Slots);

    /// <summary>Price at the start of each batch.</summary>
    public Lane<UsdPerToken> AuctionTop { get; } = Lane.State<UsdPerToken>(0, Slots);

    /// <summary>Time since the start of each batch; of a flip, since bids were last counted.</summary>
    public Lane<Second> AuctionAge { get; } = Lane.State<Second>(0, Slots);

    /// <summary>Flip: time since the start of each batch.</summary>
    public Lane<Second> AuctionRun { get; } = Lane.State<Second>(0, Slots);

    /// <summary>Lots in each batch.</summary>
    public Lane<Count> AuctionCount { get; } = Lane.State<Count>(0, Slots);

    /// <summary>Collateral in all auctions.</summary>
    [Holds("base")] public Lane<Token> AuctionCollateral { get; } = Lane.State<Token>();

    /// <summary>Lots sold so far, and those that went for nothing.</summary>
    public Lane<Count> LotsSold { get; } = Lane.State<Count>();

    /// <summary>Lots sold to a single bidder for nothing so far.</summary>
    public Lane<Count> LotsFree { get; } = Lane.State<Count>();

    /// <summary>Lots in auction.</summary>
    [Bounds(0)] public Lane<Count> AuctionsOpen { get; } = Lane.Output<Count>(0, Over.Max);

    /// <summary>Dollars that auctions have to raise.</summary>
    [Bounds(0)] public Lane<Usd> InAuction { get; } = Lane.Output<Usd>(0, Over.Max);

    /// <summary>Share of the lots sold so far that went to a single bidder for nothing.</summary>
    [Called("share of lots sold for nothing")]
    [Bounds(0, 1)] [OnlyWith(nameof(LotsSold))]
    public Lane<Fraction> ZeroBidShare { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Collateral sold for nothing so far, at the venue's spot price.</summary>
    [Bounds(0)] public Lane<Usd> ZeroBidCollateral { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Loss on lots in auction at a price.</summary>
    public Vec LossAt(Vec price, int i)
    {
        var loss = Vec.Zero;
        for (var slot = 0; slot < Slots; slot++)
        {
            loss += Vec.Max(AuctionOwed[slot, i] - AuctionLot[slot, i] * price, 0);
        }

        return loss;
    }

    /// <summary>Returns the penalties that open auctions would collect if their lots were sold at a price.</summary>
    public Vec PenaltiesAt(Vec price, int i)
    {
        var penalties = Vec.Zero;
        for (var slot = 0; slot < Slots; slot++)
        {
            var proceeds = Vec.Min(AuctionLot[slot, i] * price, AuctionTab[slot, i]);
            penalties += Vec.Max(proceeds - AuctionOwed[slot, i], 0);
        }

        return penalties;
    }

    /// <summary>Puts what was seized up for auction.</summary>
    public void Put(Loans loans, in Desk desk, double penalty, int i)
    {
        var pending = desk.Seized > 0;
        AuctionCollateral[i] += desk.Seized;

        // A flip splits a vault into lots, a clip sells it whole.
        var isClip = p.Auction == AuctionKind.Clip;
        var parts = isClip ? desk.Positions : desk.Seized * (1 / p.LotSize);
        var lots = Vec.Where(pending, Vec.Max(Vec.Floor(parts + 0.5), 1));
        var tab = desk.Absorbed * (1 + penalty);
        if (isClip)
        {
            Reward(loans, lots, tab, i);
        }

        // Into free slots; where all are in use, the youngest takes more.
        var youngest = new Vec(double.PositiveInfinity);
        for (var slot = 0; slot < 2 * Slots && pending.Any; slot++)
        {
            var at = slot % Slots;
            ref Vec lot = ref AuctionLot[at, i], top = ref AuctionTop[at, i];
            ref Vec age = ref AuctionAge[at, i], run = ref AuctionRun[at, i];
            var joins = pending & (slot < Slots ? !(lot > 0) : age <= youngest);
            youngest = Vec.Min(youngest, age);
            pending &= !joins;
            var all = lot + Vec.Where(joins, desk.Seized);
            var old = Vec.Where(all > 0, lot / all);
            top = Vec.Select(joins, top * old + desk.Price * p.TopMultiple * (1 - old), top);
            age = Vec.Select(joins, age * old, age);
            run = Vec.Select(joins, run * old, run);
            lot = all;
            AuctionTab[at, i] += Vec.Where(joins, tab);
            AuctionOwed[at, i] += Vec.Where(joins, desk.Absorbed);
            AuctionCount[at, i] += Vec.Where(joins, lots);
        }
    }

    /// <summary>Pays a keeper for the start of auctions, out of the reserve.</summary>
    private void Reward(Loans loans, Vec lots, Vec tab, int i)
    {
        var reward = lots * p.Tip + tab * p.Chip;
        loans.LoanPool.Reserve[i] -= reward;
        loans.Liquidators.KeeperProfit[i] += reward;
    }

    /// <summary>Auctions go on by a tick.</summary>
    public void Proceed(in Tick tick, Loans loans, out Sale sale, int i)
    {
        var (x, y) = loans.Liquidators.Depth(i);
        var sales = loans.Liquidators.Sales;
        sale = new Sale
        {
            X = x, Y = y, Gamma = 1 - sales.Fee[i], Capital = loans.Liquidators.CapitalLeft(i), Sold = sales.Order[i],
            Acts = loans.Liquidators.Keepers.IsOpen(i) & (sales.IsUp[i] > 0.5),
        };
        if (p.Auction == AuctionKind.Flip)
        {
            Flip(tick, loans, ref sale, i);
        }
        else
        {
            Clip(tick, loans, ref sale, i);
        }

        Vec tabs = 0, lots = 0, counts = 0;
        for (var slot = 0; slot < Slots; slot++)
        {
            tabs += AuctionTab[slot, i];
            lots += AuctionLot[slot, i];
            counts += AuctionCount[slot, i];
        }

        (InAuction[i], AuctionCollateral[i], AuctionsOpen[i]) = (tabs, lots, counts);
        ZeroBidShare[i] = Vec.Where(LotsSold[i] > 0, LotsFree[i] / LotsSold[i]);
    }

    /// <summary>Dutch auctions: prices fall, and keepers take what pays.</summary>
    private void Clip(in Tick tick, Loans loans, ref Sale sale, int i)
    {
        var acts = sale.Acts & (tick.Uniform(SaleDraw, i) < loans.Liquidators.Chance(tick, i));
        var gas = loans.Liquidators.GasCost(i);
        for (var slot = 0; slot < Slots; slot++)
        {
            ref Vec lot = ref AuctionLot[slot, i], tab = ref AuctionTab[slot, i], owed = ref AuctionOwed[slot, i];
            ref Vec count = ref AuctionCount[slot, i], age = ref AuctionAge[slot, i], top = ref AuctionTop[slot, i];
            var open = lot > 0;
            if (open.None)
            {
                continue;
            }

            age += Vec.Where(open, tick.Seconds);
            var price = AuctionRules.PriceAt(p.PriceForm, top, age, p.Cut, p.StepTime, p.LineTime);
            var isOver = open & ((age > p.Tail) | (price < top * p.Cusp));
            var restarts = isOver & acts & loans.PriceCheck.IsAccepted(i);
            if (restarts.Any)
            {
                Reward(loans, Vec.Where(restarts, count), Vec.Where(restarts, tab), i);
                age = Vec.Where(!restarts, age);
                top = Vec.Select(restarts, loans.OraclePrice[i] * p.TopMultiple, top);
            }

            var least = price * (1 + keepers.KeeperMargin + keepers.FlashFee) + gas * count / lot;
            var wanted = FixedSpread.SellableAtProfit(least, 1, sale.X, sale.Y, sale.Gamma) - sale.Sold;
            wanted = Vec.Min(wanted, sale.Capital / price);
            var takes = open & acts & !isOver & (price > 0) & (wanted > 0);
            if (takes.None)
            {
                continue;
            }

            Vec tabLeft = tab, lotLeft = lot;
            var (taken, paid) = AuctionRules.Take(ref tabLeft, ref lotLeft, Vec.Max(wanted, 0), price, p.Dust * count);
            (taken, paid) = (Vec.Where(takes, taken), Vec.Where(takes, paid));
            var isRaised = takes & !(tabLeft > 0);
            var ends = takes & (isRaised | !(lotLeft > 0));
            sale.Add(taken, paid, Vec.Where(isRaised, lotLeft), gas * count * Vec.Where(takes, taken / lot));
            owed -= paid;
            sale.Lost += Vec.Where(ends, Vec.Max(owed, 0));
            sale.Surplus += Vec.Where(ends, Vec.Max(-owed, 0));
            LotsSold[i] += Vec.Where(ends, count);
            tab = Vec.Select(takes, Vec.Where(!ends, tabLeft), tab);
            lot = Vec.Select(takes, Vec.Where(!ends, lotLeft), lot);
            owed = Vec.Where(!ends, owed);
            count = Vec.Where(!ends, count);
        }
    }

    /// <summary>English auctions: lots whose time is up go to who has bid.</summary>
    private void Flip(in Tick tick, Loans loans, ref Sale sale, int i)
    {
        // An auction may end before the time of a bid does.
        var (able, isKnown, window) = (Vec.Zero, false, Math.Min(p.BidTime, p.AuctionTime));
        for (var slot = 0; slot < Slots; slot++)
        {
            ref Vec age = ref AuctionAge[slot, i], run = ref AuctionRun[slot, i];
            var open = AuctionLot[slot, i] > 0;
            age = Vec.Where(open, age + Vec.Where(sale.Acts, tick.Seconds));
            run += Vec.Where(open, tick.Seconds);
            var isOver = open & (run - age >= p.AuctionTime);
            if (isOver.Any)
            {
                // Keepers start lots again that nobody has bid for in time.
                var starts = isOver & sale.Acts & (tick.Uniform(SaleDraw, i) < loans.Liquidators.Chance(tick, i));
                sale.Gas += Vec.Where(starts, AuctionCount[slot, i] * loans.Liquidators.GasCost(i));
                age = Vec.Where(!starts, age);
                run = Vec.Where(!starts, run);
            }

            var due = open & !isOver & sale.Acts & (age >= window);
            if (due.Any)
            {
                able = isKnown ? able : BiddersAt(tick, loans.Liquidators, window, i);
                isKnown = true;
                Award(tick, loans, ref sale, due, able, slot, i);
            }
        }
    }

    /// <summary>Mean number of bidders per lot, but for what they can fund.</summary>
    private Vec BiddersAt(in Tick tick, Liquidators able, double window, int i)
    {
        var blocks = Vec.Max(able.Keepers.Blocks[i], 0) * Math.Max(window / tick.Seconds, 1);
        return p.Bidders * able.BidsThatClear(i) * able.Included(blocks, i) * able.Keepers.Reacting(window, i)
            * able.LetThrough(i);
    }

    private void Award(in Tick tick, Loans loans, ref Sale sale, Mask due, Vec able, int slot, int i)
    {
        ref Vec lot = ref AuctionLot[slot, i], tab = ref AuctionTab[slot, i], owed = ref AuctionOwed[slot, i];
        ref Vec count = ref AuctionCount[slot, i];
        Vec n = Vec.Where(due, count), bidders = able * Vec.Where(due, Vec.Min(sale.Capital / tab, 1));
        var nobody = LaneMath.Exp(-bidders);
        var unsold = Counts.Binomial(n, nobody, tick.Uniform(NobodyDraw + slot, i));
        var sole = Vec.Clamp(bidders * nobody / Vec.Max(1 - nobody, 1e-300), 0, 1);
        var free = Counts.Binomial(n - unsold, sole, tick.Uniform(SoleDraw + slot, i));
        Vec each = Vec.Where(due, 1 / count), freeShare = free * each, wonShare = (n - unsold - free) * each;

        // Bidders reckon with what the venue pays for all that is sold in this tick.
        var depth = sale.X + sale.Gamma * (sale.Sold + (freeShare + wonShare) * lot);
        var value = Vec.Where(depth > 0, sale.Gamma * sale.Y / depth) * (1 - p.BidMargin * Bids.SecondMargin(bidders));
        Vec wonLot = wonShare * lot, freeLot = freeShare * lot;
        var (taken, paid) = AuctionRules.Settle(wonShare * tab, wonLot, value, 1 + p.BidStep);
        sale.Add(taken + freeLot, paid, wonLot - taken, (n - unsold) * loans.Liquidators.GasCost(i));
        sale.Lost += freeShare * owed + Vec.Max(wonShare * owed - paid, 0);
        sale.Surplus += Vec.Max(paid - wonShare * owed, 0);
        LotsSold[i] += n - unsold;
        LotsFree[i] += free;
        ZeroBidCollateral[i] += freeLot * loans.SaleValue(i);

        var ends = due & !(unsold > 0);
        var stays = 1 - (freeShare + wonShare);
        AuctionAge[slot, i] = Vec.Where(!due, AuctionAge[slot, i]);
        AuctionRun[slot, i] = Vec.Where(!ends, AuctionRun[slot, i]);
        count = Vec.Select(due, unsold, count);
        lot = Vec.Where(!ends, lot * stays);
        tab = Vec.Where(!ends, tab * stays);
        owed = Vec.Where(!ends, owed * stays);
    }
}
