using ScenarioGrid.Campaigns;
using ScenarioGrid.Measures;
using ScenarioGrid.Models.Kernel;

namespace ScenarioGrid.Reports;

/// <summary>Says which attacks tested nothing in the cell judged: a limit that nobody tried to break is no proof of
/// safety.</summary>
public static class UntriedAttack
{
    /// <summary>A sentence for each attack that never began or could not succeed, and why.</summary>
    public static IEnumerable<string> Sentences(ReportData data)
    {
        ArgumentNullException.ThrowIfNull(data);
        return data.Judged is not null
            ? data.Campaign.Instances.Where(i => i.Kind.IsAttack).Select(a => Sentence(data, a)).OfType<string>()
            : [];
    }

    /// <summary>Attacks that the way in which the scenario is written keeps from working, and not the design.</summary>
    public static IEnumerable<string> Disarmed(ReportData data)
    {
        ArgumentNullException.ThrowIfNull(data);
        return data.Campaign.Instances.Where(i => i.Kind.IsAttack
            && (Obstacle)(int)(Value(data, i, "obstacle", "p50") ?? 0) is Obstacle.Arbitrage or Obstacle.Horizon)
            .Select(i => i.Name);
    }

    private static string? Sentence(ReportData data, InstanceSpec attack)
    {
        double Value(string port, string statistic) => UntriedAttack.Value(data, attack, port, statistic) ?? 0;
        var obstacle = (Obstacle)(int)Value("obstacle", "p50");
        var why = obstacle switch
        {
            Obstacle.Cost => Price(data, attack),
            Obstacle.Means => $"it takes more money than it has; a larger {attack.Name}.budget tests it",
            Obstacle.Reach => $"it cannot reach its aim, as {Named(data, attack, "target")} is set",
            Obstacle.Arbitrage => "arbitrage answers within the tick, so no block shows the pushed price; set "
                + $"{Named(data, attack, "target", "venue")}.arbitrageTiming: next-tick to test it",
            Obstacle.Horizon => "the scenario ends before it is over; set a longer horizon to test it",
            _ => "what it waits for did not come",
        };
        return Value("engaged", "mean") <= 0
            ? obstacle == Obstacle.Means && Stakes(data, attack) is var (cost, gain)
                ? $"Not tested: whoever has {Text(cost)}{Today(data, attack, cost)} can win {Text(gain)}; "
                    + $"{attack.Name} has not, and a larger {attack.Name}.budget tests it."
                : $"{attack.Name} never began: {why}.{Begins(data, attack)}"
            : obstacle >= Obstacle.Reach ? $"{attack.Name} could not succeed: {why}."
            : null;
    }

    /// <summary>That it never began at the choice says nothing of today.</summary>
    private static string Begins(ReportData data, InstanceSpec attack) =>
        data.Campaign.Current is { } today && Value(data, attack, "success", "mean", today) is > 0 and var share
            ? $" Today it succeeds on {Spoken.Text(share, Fraction.Info)} of the paths." : "";

    /// <summary>What the attack would cost and bring, where it tells.</summary>
    private static string Price(ReportData data, InstanceSpec attack)
    {
        if (Stakes(data, attack) is not var (cost, gain))
        {
            return "it would cost more than it brings";
        }

        var hold = attack.Kind.IndexOf("holdTime") is >= 0 and var parameter ? attack.Values[parameter] : 0;
        return $"it would cost {Text(cost)}{Today(data, attack, cost)} and bring {Text(gain)}" + (hold > 0
            ? $" with the price pushed for {Spoken.Time(hold)}; another {attack.Name}.holdTime may cost less" : "");
    }

    /// <summary>" (today 136M USD)", where it would cost something else there.</summary>
    private static string Today(ReportData data, InstanceSpec attack, double cost) =>
        data.Campaign.Current is { } today && Value(data, attack, "expectedCost", "p50", today) is { } now
        && Text(now) != Text(cost) ? $" (today {Text(now)})" : "";

    private static string Text(double value) =>
        value is > 0 and < 0.01 ? "less than a cent" : Spoken.Text(value, Usd.Info);

    private static (double Cost, double Gain)? Stakes(ReportData data, InstanceSpec attack) =>
        Value(data, attack, "expectedCost", "p50") is { } cost && Value(data, attack, "winnable", "p50") is { } gain
            ? (cost, gain) : null;

    /// <summary>A measure of the attack in the cell judged; null where it has none of that name, or no data.</summary>
    private static double? Value(
        ReportData data, InstanceSpec attack, string port, string statistic, long? cell = null) =>
        data.ValueOf(cell ?? data.Judged!.Index, $"{attack.Name}.{port}", statistic);

    /// <summary>The instance at the end of a way over slots; whom an attack aims at has its first where it calls him
    /// otherwise.</summary>
    private static string Named(ReportData data, InstanceSpec from, params string[] slots) => slots.Aggregate(
        from, (at, slot) => data.Campaign.Instances.First(
            i => i.Name == (at.Slots.GetValueOrDefault(slot) ?? at.Slots.Values.First())[0])).Name;
}
