using ScenarioGrid.Models.Parts.Claims;

namespace ScenarioGrid.Models.Parts.Custody;

/// <summary>Parameters of <see cref="Theft"/>.</summary>
public sealed record TheftParameters : PartParameters
{
    /// <summary>Launches per year of a theft by those who hold enough keys, when it pays for certain
    /// (unverified).</summary>
    [Bounds(0, 1e9)] public Quantity<PerYear> LaunchRate { get; init; } = new(365);

    /// <summary>What a theft costs those who hold the keys: laundering, pursuit (unverified).</summary>
    [Bounds(0, 1e12)] public Quantity<Usd> TheftCost { get; init; } = new(1_000_000);

    /// <summary>Exponent of the decision to steal: at 0 half the rate whatever the odds, large values weigh them
    /// strictly.</summary>
    [Bounds(0, 32)] public Quantity<Number> Rationality { get; init; } = new(4);

    /// <summary>Mean time until a theft is noticed (unverified; six days at Ronin).</summary>
    [Bounds(0, 31_536_000)] public Quantity<Second> DetectionTime { get; init; } = new(1800);

    /// <summary>Time from notice to pause (unverified).</summary>
    [Bounds(0, 31_536_000)] public Quantity<Second> ResponseTime { get; init; } = new(600);
}

/// <summary>Thieves who hold enough keys, and take what the limits let through until somebody stops them.</summary>
/// <remarks>
/// <code>
/// theft   launched at rate launchRate / (1 + (theftCost / V)^rationality), V = value in reach
/// loot    min(V, limits) in each tick, until detection (exponential) + response; after 24 h a limit per day stops
///         nobody who is unnoticed
/// </code>
/// </remarks>
public sealed class Theft(TheftParameters p) : Part
{
    private const double DaySeconds = 86_400;

    /// <summary>What they took.</summary>
    public Loot Loot { get; } = new();

    /// <summary>1 while a theft runs that nobody has stopped.</summary>
    [Bounds(0, 1)] public Lane<Fraction> IsDraining { get; } = Lane.Output<Fraction>();

    /// <summary>Time since the theft began.</summary>
    public Lane<Second> DrainAge { get; } = Lane.State<Second>();

    /// <summary>Time until the theft is stopped.</summary>
    public Lane<Second> DrainLeft { get; } = Lane.State<Second>();

    /// <summary>What a theft that is noticed in the usual time would bring, less what it costs the thieves.</summary>
    [Bounds(0)] public Lane<Usd> Prize { get; } = Lane.Output<Usd>();

    /// <summary>Value lost to thefts and, at a bridge, to undone deposits. Random thefts count at their rates, and the
    /// rest as simulated, including the scenario's attacks. Do not add stolen or undone to it.</summary>
    [Bounds(0)] public Lane<Usd> ExpectedLoss { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Begins where those who hold enough keys dare and anything can be taken; paths on which a theft
    /// runs.</summary>
    public Mask Launch(in Tick tick, int i, Mask canSign, Mask isOpen, Vec value)
    {
        var drains = (IsDraining[i] > 0) & canSign;
        if (canSign.Any)
        {
            var starts = canSign & isOpen & !drains
                & (tick.Uniform(0, i) < -LaneMath.Expm1(-p.LaunchRate * tick.Years));
            if (starts.Any)
            {
                starts &= Temptation.Yields(tick.Uniform(1, i), p.TheftCost, value, p.Rationality);
                var notice = -LaneMath.Log(tick.Uniform(2, i)) * p.DetectionTime + p.ResponseTime;
                DrainLeft[i] = Vec.Select(starts, notice, DrainLeft[i]);
                DrainAge[i] = Vec.Where(!starts, DrainAge[i]);
                drains |= starts;
            }
        }

        IsDraining[i] = drains.AsOne();
        return drains;
    }

    /// <summary>Takes what the limits let through in the tick.</summary>
    public Vec Take(in Tick tick, int i, Mask takes, OutflowLimit limit, Vec value)
    {
        var active = Vec.Min(Vec.Max(DrainLeft[i], 0), tick.Seconds);
        var isLate = DrainAge[i] + active >= DaySeconds;
        var most = Vec.Min(limit.Within(i, active, tick.Seconds),
            Vec.Select(isLate, OutflowLimit.Endless, limit.Today(i)));
        var taken = Vec.Where(takes, Vec.Min(value, Vec.Max(most, 0)));
        limit.Tokens[i] -= taken;
        limit.Count(i, Vec.Where(!isLate, taken));
        Loot.Add(i, taken);
        return taken;
    }

    /// <summary>Lets the tick pass; paths on which the theft is stopped. It is at once where somebody has halted all
    /// and searches for the reason.</summary>
    public Mask Notice(in Tick tick, int i, Mask drains, Mask isSearched)
    {
        DrainAge[i] += Vec.Where(drains, tick.Seconds);
        DrainLeft[i] -= Vec.Where(drains, tick.Seconds);
        var ends = drains & ((DrainLeft[i] <= 0) | isSearched);
        IsDraining[i] = Vec.Where(!ends, IsDraining[i]);
        return ends;
    }

    /// <summary>Tells what a theft of the value in reach would bring, and what so many a year take.</summary>
    public void Publish(in Tick tick, int i, OutflowLimit limit, Vec value, Vec rate)
    {
        var most = Vec.Min(value, limit.Most(p.DetectionTime + p.ResponseTime));
        Prize[i] = Vec.Max(most - p.TheftCost, 0);
        ExpectedLoss[i] = rate * most * tick.Years;
    }
}
