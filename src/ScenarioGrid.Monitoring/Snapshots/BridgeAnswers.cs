using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Monitoring.Snapshots;

/// <summary>The signers, limits and value at risk of a bridge or a council.</summary>
internal static class BridgeAnswers
{
    private const double DaySeconds = 86_400;
    private const string TheftCost = "theftCost";

    private static readonly string[] ValueParameters = ["tvl", "value", "liquidity", "liabilities"];

    private static readonly string[] TheftParameters = ["limit", "detectionTime", "responseTime"];

    private static readonly string[] Parameters =
        ["signers", "threshold", .. TheftParameters, .. ValueParameters];

    /// <summary>Computes the answers, without a version.</summary>
    public static InstanceAnswers Compute(InstanceSpec instance)
    {
        var signers = Figures.FindValue(instance, "signers");
        var threshold = signers is null ? null : Figures.FindValue(instance, "threshold");
        var value = FindHeld(instance);
        var unstated = ListUnstatedLimits(instance);
        var limit = unstated.Length == 0 ? FindDailyLimit(instance) : null;
        var theft = unstated.Length == 0 ? FindLargestTheft(instance) : null;
        var atRisk = theft ?? value;
        InstanceFigure?[] figures =
        [
            Create("valueAtRisk", "the value at risk", atRisk, Usd.Info),
            Create("threshold", "the number of required signatures", threshold, Count.Info),
            Create("signers", "the number of signers", signers, Count.Info),
            Create("outflowLimit", "the most that can leave in 24 hours", limit, Usd.Info),
            Create("heldValue", "the value held", value, Usd.Info),
        ];
        List<string> notes = [Explain(theft, value)];
        if (unstated.Length > 0)
        {
            notes.Add($"No outflow limit is counted, because the snapshot does not set {string.Join(", ", unstated)}.");
        }

        var used = unstated.Length == 0 ? Parameters : [.. Parameters.Except(TheftParameters)];
        notes.AddRange(Figures.DescribeDefaults(instance, used));
        return new InstanceAnswers(0, [.. figures.OfType<InstanceFigure>()], [.. notes])
        {
            Security = new((int?)signers, (int?)threshold, limit, limit is null ? null : DaySeconds, atRisk),
        };
    }

    /// <summary>Returns the value held in dollars, or null if it depends on other instances.</summary>
    public static double? FindHeld(InstanceSpec instance) =>
        ValueParameters.Select(name => Figures.FindValue(instance, name)).FirstOrDefault(value => value > 0);

    /// <summary>Checks that no default and no reluctant attacker can make a theft of a bridge's token look small.
    /// </summary>
    /// <exception cref="GridException">INVALID.</exception>
    public static void RequireStatedSize(InstanceSpec instance)
    {
        if (instance.Kind.IndexOf("tvl") < 0)
        {
            return;
        }

        var motives = instance.WrittenParameters.Intersect(["launchRate", TheftCost]).ToList();
        SnapshotRules.Require(motives.Count == 0, $"the snapshot sets {string.Join(", ", motives)}, which could "
            + "prevent the theft that a system is tested with; describe the attacker in a campaign instead");

        // Under a limit, a theft grows until it is stopped.
        var isGradual = FindDailyLimit(instance) is not null && instance.Kind.IndexOf(TheftCost) >= 0;
        string[] times = isGradual ? ["detectionTime", "responseTime"] : [];
        string[] needed = ["tvl", .. ListUnstatedLimits(instance), .. times];
        var unstated = needed.Except(instance.WrittenParameters).ToList();
        SnapshotRules.Require(unstated.Count == 0,
            $"the snapshot must set {string.Join(", ", unstated)}, on which the size of a theft depends; write "
            + "'limit: none' for a bridge without an outflow limit");
    }

    private static string Explain(double? theft, double? value) => (theft, value) switch
    {
        (not null, _) => "The value at risk is the most that a holder of enough keys can take under the outflow "
            + "limits, until the theft is stopped after the mean times of detection and response.",
        (null, not null) => "The value at risk is all value held, which is an upper bound.",
        _ => "The value at risk depends on other instances, so only a campaign gives it.",
    };

    private static InstanceFigure? Create(string name, string label, double? value, UnitInfo unit) =>
        value is { } number ? Figures.Create(name, label, number, unit) : null;

    /// <summary>Returns the attacker's gain that the component publishes if a theft costs nothing.</summary>
    private static double? FindLargestTheft(InstanceSpec instance)
    {
        var kind = instance.Kind;
        if (kind.IndexOf(TheftCost) < 0 || kind.FindPort("prize") is null || kind.Slots.Any(slot => slot.Required))
        {
            return null;
        }

        var component = new IsolatedComponent(instance, marketPrice: 1, TheftCost);
        component.Step();
        return component["prize"].Span.ToArray().Max();
    }

    private static string? FindLimiter(InstanceSpec instance)
    {
        var index = instance.Kind.IndexOf("limit");
        return index < 0 ? null : instance.Kind.Parameters[index].Choices?[(int)instance.Values[index]];
    }

    /// <summary>Returns the sizes of the outflow limits that have only their default, and so are no evidence.</summary>
    private static string[] ListUnstatedLimits(InstanceSpec instance)
    {
        string[] sizes = FindLimiter(instance) switch
        {
            "token-bucket" => ["bucketCapacity", "bucketRate"],
            "governor" => ["dailyLimit"],
            "both" => ["bucketCapacity", "bucketRate", "dailyLimit"],
            _ => [],
        };
        return [.. sizes.Except(instance.WrittenParameters)];
    }

    private static double? FindDailyLimit(InstanceSpec instance)
    {
        var daily = Figures.FindValue(instance, "dailyLimit");
        var refill = DaySeconds * Figures.FindValue(instance, "bucketRate");
        var bucket = Figures.FindValue(instance, "bucketCapacity") + refill;
        return FindLimiter(instance) switch
        {
            "token-bucket" => bucket,
            "governor" => daily,
            "both" => new[] { bucket, daily }.Min(),
            _ => null,
        };
    }
}
