using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The shock that nearly stops a market's random moves from <see cref="Campaign.CalmFrom"/> on.</summary>
internal sealed class CalmPeriod : Shock
{
    /// <summary>The stress input that scales a market's diffusion and jumps, but not implied volatility.</summary>
    public const string CalmInput = "calmMultiple";

    /// <summary>The stress input that adds random swings to a price.</summary>
    public const string WhipsawInput = "whipsaw";

    /// <summary>The lowest multiple that a volatility shock can have.</summary>
    private const double Multiple = 0.01;

    /// <summary>Returns the shocks of a case with the campaign's calm period, if it has one.</summary>
    public static IEnumerable<ShockSchedule.Entry> AddTo(
        IEnumerable<ShockSchedule.Entry> shocks, Campaign campaign, LaterMoves? moves)
    {
        if (campaign.CalmFrom is not { } start)
        {
            return shocks;
        }

        EffectiveStress GetTiming(string market) =>
            new(moves?.Instances.Contains(market) == true ? moves.End : start, Severity: 1, Scale: 1, Jitters: []);
        var calm = campaign.Instances.Where(IsRandomMarket)
            .Select(spec => new ShockSchedule.Entry(new CalmPeriod(), spec.Name, CalmInput, GetTiming(spec.Name), []));
        var scheduled = shocks.Select(shock => shock with
        {
            End = shock.StressInput == WhipsawInput ? start : shock.End,
            LatestOnset = shock.Jitters.Any(delay => delay.IsWait) ? start : shock.LatestOnset,
        });
        return scheduled.Concat(calm);
    }

    /// <inheritdoc/>
    public override double ValueAt(double seconds, double severity) => Multiple;

    /// <summary>Returns true for a market, unless it replays recorded prices from their first bar.</summary>
    private static bool IsRandomMarket(InstanceSpec spec) =>
        spec.Kind.Family == Family.Markets && spec.Kind.Ports.Any(port => port.Name == CalmInput)
        && !IsFixedReplay(spec);

    private static bool IsFixedReplay(InstanceSpec spec) => spec.Kind.Replay is { } replay
        && !spec.Kind.Parameters.Zip(spec.Values).Any(p => p.First.Name == replay.RandomIf && p.Second != 0);
}
