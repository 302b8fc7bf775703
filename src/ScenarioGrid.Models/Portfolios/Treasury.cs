using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Portfolios;

/// <summary>Treasury of a protocol that pays its people in dollars, and has tokens of its own, ether and some
/// dollars.</summary>
/// <remarks>
/// <code>
/// expenses   are due at the end of every month
/// own        the share saleShare of its own tokens is sold, evenly over saleTime
/// reserve    ether is sold for what dollars are short of the expenses of runway, once they are short of half of it
///            proceeds arrive after the delay of the bridge
/// broke      once a month's expenses are above dollars and ether together; then its own tokens are sold for them
/// </code>
/// <para>Source: own model, after the treasuries of 2022 (Lido: 17M USD a year, 158M USD in own tokens, 39M in ether,
/// no dollars).</para>
/// </remarks>
[Component("treasury", Family.Portfolios)]
public sealed class Treasury(Treasury.Parameters p) : Component
{
    private const double Month = Tick.YearSeconds / 12;

    private double _due, _share;

    public sealed record Parameters
    {
        /// <summary>What it pays.</summary>
        [Bounds(0, 1e6)] public Quantity<UsdPerSecond> Expenses { get; init; } = new(17e6 / Tick.YearSeconds);

        /// <summary>Dollars at the start.</summary>
        [Bounds(0, 1e12)] public Quantity<Usd> Dollars { get; init; } = new(0);

        /// <summary>Value of its ether at the start.</summary>
        [Bounds(0, 1e12)] public Quantity<Usd> Ether { get; init; } = new(39e6);

        /// <summary>Value of its own tokens at the start.</summary>
        [Bounds(0, 1e12)] public Quantity<Usd> OwnTokens { get; init; } = new(250e6);

        /// <summary>Share of its own tokens that it sells.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> SaleShare { get; init; } = new(0);

        /// <summary>Time over which it sells them.</summary>
        [Bounds(60, 31_536_000)] public Quantity<Second> SaleTime { get; init; } = new(30 * 86_400);

        /// <summary>Time for which dollars should last; ether is sold for them.</summary>
        [Bounds(0, 315_360_000)] public Quantity<Second> Runway { get; init; } = new(0);
    }

    /// <summary>Ether that it sells.</summary>
    public Orders<Token> EtherSales { get; } = new("router");

    /// <summary>Own tokens that it sells.</summary>
    public Orders<Token> OwnSales { get; } = new("ownRouter");

    /// <summary>Time that dollars need to arrive.</summary>
    public Lane<Second> BridgeDelay { get; } = Lane.Input<Second>("bridge.delay", absent: 0);

    /// <summary>From 0.5 on it sells nothing.</summary>
    public Lane<Fraction> Halted { get; } = Lane.Dial<Fraction>(0);

    /// <summary>Dollars that it has.</summary>
    [Reserve] [Bounds(0)] public Lane<Usd> Cash { get; } = Lane.Output<Usd>(0, Over.Min);

    /// <summary>Dollars that are on their way.</summary>
    public Lane<Usd> Underway { get; } = Lane.State<Usd>();

    /// <summary>Ether that it has.</summary>
    public Lane<Token> EtherHeld { get; } = Lane.State<Token>();

    /// <summary>Own tokens that it has.</summary>
    public Lane<Token> OwnHeld { get; } = Lane.State<Token>();

    /// <summary>Own tokens at the start.</summary>
    public Lane<Token> OwnStart { get; } = Lane.State<Token>();

    /// <summary>What of its expenses nobody has paid.</summary>
    [Harm] [Called("expenses not paid")]
    [Bounds(0)] public Lane<Usd> Unpaid { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>1 once dollars and ether did not suffice for a month.</summary>
    [Called("treasury out of dollars and ether", IsEvent = true)]
    [Bounds(0, 1)] public Lane<Fraction> IsBroke { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Time until then, or until the end.</summary>
    [Called("time that dollars and ether last")]
    [Bounds(0)] public Lane<Second> Lasted { get; } = Lane.Output<Second>(0, Over.Final);

    /// <summary>Fees and moves of the price that sales cost.</summary>
    [Called("cost of selling")]
    [Bounds(0)] public Lane<Usd> SaleCost { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Dollars, ether and own tokens, at the price of the venues.</summary>
    [Bounds(0)] public Lane<Usd> Worth { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Dollars and ether alone.</summary>
    [Bounds(0)] public Lane<Usd> HardWorth { get; } = Lane.Output<Usd>(0, Over.Final);

    protected override void Start(in Tick tick, int i)
    {
        (Cash[i], Underway[i]) = (p.Dollars, 0);
        EtherHeld[i] = p.Ether / Vec.Max(EtherSales.Spot[i], 1e-12);
        OwnStart[i] = OwnHeld[i] = p.OwnTokens / Vec.Max(OwnSales.Spot[i], 1e-12);
    }

    protected override void Begin(in Tick tick)
    {
        _due = tick.Ends(Month) ? p.Expenses * Math.Max(Month, tick.Seconds) : 0;
        _share = p.SaleShare * Math.Clamp((p.SaleTime - tick.Start) / tick.Seconds, 0, 1) * tick.Seconds / p.SaleTime;
    }

    protected override void Step(in Tick tick, int i)
    {
        var (ether, forEther, _) = EtherSales.Settle(i);
        var (own, forOwn, _) = OwnSales.Settle(i);
        EtherHeld[i] = Vec.Max(EtherHeld[i] - ether, 0);
        OwnHeld[i] = Vec.Max(OwnHeld[i] - own, 0);
        Underway[i] += forEther + forOwn;
        var arrived = Underway[i]
            * Vec.Select(BridgeDelay[i] > 0, -LaneMath.Expm1(-tick.Seconds / BridgeDelay[i]), 1);
        Underway[i] -= arrived;
        Cash[i] += arrived;

        Pay(i);
        Lasted[i] += (1 - IsBroke[i]) * tick.Seconds;
        Sell(i);
        HardWorth[i] = Cash[i] + Underway[i] + EtherHeld[i] * EtherSales.Spot[i];
        Worth[i] = HardWorth[i] + OwnHeld[i] * OwnSales.Spot[i];
    }

    /// <summary>What cannot be paid in dollars yet is paid as soon as ether is sold for it.</summary>
    private void Pay(int i)
    {
        var owed = Unpaid[i] + _due;
        var paid = Vec.Min(owed, Cash[i]);
        Cash[i] -= paid;
        Unpaid[i] = owed - paid;
        var isShort = Unpaid[i] > Underway[i] + EtherHeld[i] * EtherSales.Spot[i] + 1;
        IsBroke[i] = Vec.Max(IsBroke[i], isShort.AsOne());
    }

    private void Sell(int i)
    {
        var isOpen = Halted[i] < 0.5;
        var coming = Cash[i] + Underway[i] + EtherSales.Open[i] * EtherSales.Spot[i];
        var buffer = p.Expenses * p.Runway;
        var missing = Unpaid[i] + Vec.Where(coming - Unpaid[i] < 0.5 * buffer, buffer) - coming;
        EtherSales.Send(i, Vec.Where(isOpen & (missing > 0),
            Vec.Min(missing / Vec.Max(EtherSales.Spot[i], 1e-12), EtherHeld[i] - EtherSales.Open[i])));

        // Beyond what it planned, own tokens go for what nothing else pays.
        var left = OwnHeld[i] - OwnSales.Open[i];
        var forced = Vec.Where(IsBroke[i] > 0.5, Unpaid[i] / Vec.Max(OwnSales.Spot[i], 1e-12) - OwnSales.Open[i]);
        OwnSales.Send(i, Vec.Where(isOpen, Vec.Min(_share * OwnStart[i] + Vec.Max(forced, 0), left)));
        SaleCost[i] = EtherSales.Order[i] * EtherSales.Spot[i] * EtherSales.Cost(i)
            + OwnSales.Order[i] * OwnSales.Spot[i] * OwnSales.Cost(i);
    }
}
