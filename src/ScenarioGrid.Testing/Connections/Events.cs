using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;
using static ScenarioGrid.Testing.Connections.SystemBuilder;

namespace ScenarioGrid.Testing.Connections;

/// <summary>The shocks that a generated system can have. Each run enables some of them.</summary>
/// <remarks>Times are in eighths of the horizon. Stoppages and rushes begin first, and all else follows them.</remarks>
internal static class Events
{
    public const string Jump = "jump";
    public const string Slide = "slide";

    /// <summary>A jump of twice the size.</summary>
    public const string Crash = "crash";

    /// <summary>A small fall that is over halfway, so that only a peak or a drawdown shows it.</summary>
    public const string Dip = "dip";

    /// <summary>A rise of the volatility that is over halfway.</summary>
    public const string Turbulence = "turbulence";

    public const string Theft = "theft";
    public const string Rush = "rush";
    public const string Quiet = "quiet";
    public const string Congestion = "congestion";

    /// <summary>The theft whose funds an attack uses, if the provider is not its victim. Every run has it.</summary>
    public const string Loot = "loot";

    /// <summary>The prefix of the stoppages that outlast the horizon, one for each cause.</summary>
    public const string Stop = "stop-";

    /// <summary>The stoppage of the provider itself that outlasts the horizon.</summary>
    public const string Pause = Stop + Provider;

    /// <summary>The same stoppage from the start.</summary>
    public const string PauseFromStart = "pause-from-start";

    /// <summary>The same stoppage, which ends halfway.</summary>
    public const string ShortPause = "short-pause";

    /// <summary>The time of the jump, of thefts and of attacks.</summary>
    public const int Onset = 3;

    /// <summary>The time at which the short pause ends.</summary>
    public const int Halfway = 5;

    private const int Horizon = 8;

    /// <summary>Returns the name and the keys of every shock that the system accepts.</summary>
    public static IEnumerable<(string Name, string Keys)> List(SystemBuilder system, double horizon)
    {
        string Time(int eighths) => FormatTime(eighths, horizon);
        var lasting = $"for: {Time(2 * Horizon)}";
        var fall = $"shock: price-jump, market: {system.Market}, size: -30 %";
        yield return (Jump, $"at: {Time(Onset)}, {fall}");
        yield return (Slide, $"at: {Time(Onset - 1)}, {fall}, fall: {Time(1)}");
        var move = $"at: {Time(Onset)}, shock: price-jump, market: {system.Market}";
        yield return (Crash, $"{move}, size: -60 %");
        yield return (Dip, $"{move}, size: -5 %, recovery: {FormatTime(1, horizon / 4)}");
        if (Accepts(system, system.Market, "volatilityMultiple"))
        {
            var shock = $"shock: volatility, market: {system.Market}, multiple: 10";
            yield return (Turbulence, $"at: {Time(Onset)}, {shock}, for: {Time(1)}, halfLife: 0s");
        }

        foreach (var stopped in PlatformSlots.Select(slot => $"{Provider}-{slot}").Prepend(Provider))
        {
            if (FindStoppage(system, stopped) is { } shock)
            {
                yield return (Stop + stopped, $"at: {Time(1)}, {shock}, {lasting}");
            }
        }

        if (FindStoppage(system, Provider) is { } pause)
        {
            yield return (PauseFromStart, $"at: 0s, {pause}, {lasting}");
            yield return (ShortPause, $"at: {Time(1)}, {pause}, for: {Time(Halfway - 1)}");
        }

        var (consumer, keys) = system.Members[Consumer];
        var followsTheft = consumer.Type.IsDefined(typeof(FollowsTheftAttribute), inherit: true)
            && keys.Children.ContainsKey(WellKnownNames.Slots.Target);
        var robbed = followsTheft ? keys[WellKnownNames.Slots.Target].ToString() : Provider;
        if (Accepts(system, robbed, "exploits"))
        {
            var name = robbed == Provider ? Theft : Loot;
            yield return (name, $"at: {Time(Onset)}, shock: bug-exploit, target: {robbed}");
        }

        if (Accepts(system, Provider, "outflowMultiple"))
        {
            const string Run = $"shock: bridge-run, bridge: {Provider}";
            yield return (Rush, $"at: {Time(1)}, {Run}, multiple: 100, for: {Time(1)}");
            yield return (Quiet, $"at: {Time(2)}, {Run}, multiple: 0.01, {lasting}");
        }

        if (Accepts(system, Provider, "demandMultiple"))
        {
            yield return (Congestion, $"at: 0s, shock: gas-demand, chain: {Provider}, multiple: 3, {lasting}");
        }
    }

    /// <summary>Returns a time as a campaign file states it.</summary>
    public static string FormatTime(int eighths, double horizon) =>
        QuantityFormat.Exact(eighths * horizon / Horizon, Second.Info);

    /// <summary>Returns the number of ticks before a time.</summary>
    public static int CountTicks(int eighths, Campaign campaign) => campaign.Ticks * eighths / Horizon;

    private static string? FindStoppage(SystemBuilder system, string instance)
    {
        if (Accepts(system, instance, "serversDown"))
        {
            return $"shock: server-outage, service: {instance}, fraction: 100 %";
        }

        return Accepts(system, instance, "halted") ? $"shock: pause, target: {instance}" : null;
    }

    private static bool Accepts(SystemBuilder system, string instance, string input) =>
        system.Members.TryGetValue(instance, out var member)
        && member.Kind.FindPort(input) is { Kind: LaneKind.StressInput };
}
