using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Services;

/// <summary>Cloud region, node provider or data source that several systems rest on: it fails for all of them at once,
/// and somebody who takes it over can lie to them.</summary>
/// <remarks>
/// <code>
/// out         at rate outageRate, for an exponential time of mean outageTime
/// false       at rate takeoverRate, until somebody notices after noticeTime: prices are told with the error
/// priceError,
///             and transfers that never were
/// </code>
/// <para>Oracles, bridges and sequencers name it as their <c>host</c>, and may name a <c>secondHost</c>: they go on
/// while one of the two works, and stop where the two tell different things. The same host named twice is one.</para>
/// <para>Shapes: every lane is [paths]. It does not lie and fail at once.</para>
/// <para>Sources: outages of us-east-1 in December 2021 and October 2025 (seven and fifteen hours); takeovers: own
/// assumption.</para>
/// </remarks>
[Component("shared-host", Family.Services)]
public sealed class SharedHost(SharedHost.Parameters p) : Component
{
    private const int ClockDraw = 0, MarkDraw = 1, EventsMost = 8;

    public sealed record Parameters
    {
        /// <summary>Outages per year.</summary>
        [Bounds(0, 10_000), Chance("more outages", Worse.Higher)]
        public Quantity<PerYear> OutageRate { get; init; } = new(1);

        /// <summary>Mean length of an outage.</summary>
        [Bounds(1, 31_536_000)] public Quantity<Second> OutageTime { get; init; } = new(28_800);

        /// <summary>Times per year that somebody takes it over and lies (own assumption).</summary>
        [Bounds(0, 10_000), Chance("more takeovers", Worse.Higher)]
        public Quantity<PerYear> TakeoverRate { get; init; } = new(0.02);

        /// <summary>Mean time until that is noticed and ended (own assumption).</summary>
        [Bounds(1, 31_536_000)] public Quantity<Second> NoticeTime { get; init; } = new(7200);

        /// <summary>Error of the prices that it tells then, in ln; above 0 lenders lend too much (own
        /// assumption).</summary>
        [Bounds(-10, 10)] public Quantity<Number> PriceError { get; init; } = new(1);

        /// <summary>What each system pays for it: 100,000 USD a year (own assumption).</summary>
        [Bounds(0, 100)] public Quantity<UsdPerSecond> Fee { get; init; } = new(1e5 / Tick.YearSeconds);
    }

    /// <summary>Outages, takeovers and their ends.</summary>
    public HazardClock Clock { get; } = new();

    /// <summary>From 0.5 on it is out.</summary>
    public Lane<Fraction> Halted { get; } = Lane.Dial<Fraction>(0);

    /// <summary>From 0.5 on somebody has taken it over.</summary>
    public Lane<Fraction> Overtaken { get; } = Lane.Dial<Fraction>(0);

    /// <summary>1 while it is out by itself.</summary>
    public Lane<Fraction> IsOut { get; } = Lane.State<Fraction>();

    /// <summary>1 while somebody has taken it over by himself.</summary>
    public Lane<Fraction> IsTaken { get; } = Lane.State<Fraction>();

    /// <summary>A number by which it is told from others.</summary>
    public Lane<Number> Mark { get; } = Lane.Output<Number>();

    /// <summary>1 while it answers.</summary>
    [Called("share of time up")] [Bounds(0, 1)]
    public Lane<Fraction> IsUp { get; } = Lane.Output<Fraction>(1, Over.Mean);

    /// <summary>1 while what it tells is false.</summary>
    [Called("share of time with false data")] [Bounds(0, 1)]
    public Lane<Fraction> IsFalse { get; } = Lane.Output<Fraction>(0, Over.Mean);

    /// <summary>1 while a shock of the scenario has taken it over.</summary>
    [Bounds(0, 1)] public Lane<Fraction> IsAttacked { get; } = Lane.Output<Fraction>();

    /// <summary>Error of the prices that it tells, in ln.</summary>
    public Lane<Number> PriceError { get; } = Lane.Output<Number>();

    /// <summary>Takeovers per year.</summary>
    public Lane<PerYear> Takeovers { get; } = Lane.Output<PerYear>(p.TakeoverRate);

    /// <summary>Share of time in which it is expected to lie.</summary>
    [Bounds(0, 1)] public Lane<Fraction> FalseShare { get; } =
        Lane.Output<Fraction>(p.TakeoverRate * p.NoticeTime / (Tick.YearSeconds + p.TakeoverRate * p.NoticeTime));

    /// <summary>What a system pays for it in a tick.</summary>
    public Lane<Usd> Price { get; } = Lane.Output<Usd>();

    protected override void Start(in Tick tick, int i)
    {
        Clock.Start(tick, i, ClockDraw);
        Mark[i] = tick.PathUniform(MarkDraw, i);
    }

    protected override void Step(in Tick tick, int i)
    {
        Vec left = tick.Years;
        for (var draw = 0; draw < EventsMost; draw++)
        {
            // One state at a time: sound, out or taken over.
            var ends = IsOut[i] * (Tick.YearSeconds / p.OutageTime) + IsTaken[i] * (Tick.YearSeconds / p.NoticeTime);
            var isSound = ends <= 0;
            var hazard = Vec.Select(isSound, p.OutageRate + p.TakeoverRate, ends);
            var fires = Clock.Next(tick, i, draw, hazard, ref left, out var what);
            if (fires.None)
            {
                break;
            }

            var isOutage = what * hazard < p.OutageRate;
            IsOut[i] = Vec.Select(fires, (isSound & isOutage).AsOne(), IsOut[i]);
            IsTaken[i] = Vec.Select(fires, (isSound & !isOutage).AsOne(), IsTaken[i]);
        }

        IsUp[i] = ((IsOut[i] <= 0) & (Halted[i] < 0.5)).AsOne();
        IsFalse[i] = ((IsTaken[i] > 0) | (Overtaken[i] >= 0.5)).AsOne() * IsUp[i];
        IsAttacked[i] = Vec.Where(Overtaken[i] >= 0.5, IsUp[i]);
        PriceError[i] = IsFalse[i] * p.PriceError;
        Price[i] = p.Fee * tick.Seconds;
    }
}
