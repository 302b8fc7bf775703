using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Grains.Snapshots;

/// <summary>The attack routes, exact figures and value at risk that a bridge or a council declares.</summary>
internal static class BridgeAnswers
{
    /// <summary>Computes the answers, without a version.</summary>
    public static InstanceAnswers Compute(InstanceSpec instance)
    {
        var analysis = new ExactAnalysis(instance);
        var held = new IsolatedComponent(instance, marketPrice: 1).Exposure;
        held = held is > 0 and < double.PositiveInfinity ? held : null;

        // A default is no evidence that a theft is limited.
        var unstated = ListUnstatedBounds(instance);
        var theft = unstated.Length == 0 ? FindLargestTheft(instance) : null;
        var declared = analysis.GetFigures(instance.Name).ToList();
        InstanceFigure?[] figures =
        [
            Create("valueAtRisk", "the value at risk", theft ?? held, Usd.Info),
            .. declared.Select(figure => Create(figure.Name, $"the {figure.Label}", figure.Compute(), figure.Unit)),
            Create("heldValue", "the value held", held, Usd.Info),
        ];
        string[] notes =
        [
            Explain(theft, held), .. Figures.DescribeDefaults(instance, unstated),
            "A snapshot names no other instances, such as an upgrade owner or a host, and uses defaults for all that "
                + "it omits. To include them, give a campaign to 'scenariogrid exposure'.",
        ];
        return new InstanceAnswers(0, [.. figures.OfType<InstanceFigure>()], notes)
        {
            Security = new BridgeSecurity(held, theft ?? held),
            Routes = [.. analysis.GetRoutes(instance.Name).Select(RouteAnswer.From)],
        };
    }

    /// <summary>Checks that no default can make a theft of a bridge's token look small.</summary>
    /// <exception cref="GridException">INVALID.</exception>
    public static void RequireStatedSize(InstanceSpec instance)
    {
        var unstated = ListUnstatedBounds(instance);
        SnapshotRules.Require(unstated.Length == 0,
            $"the snapshot must set {string.Join(", ", unstated)}, on which the size of a theft depends");
    }

    private static string Explain(double? theft, double? held) => (theft, held) switch
    {
        (not null, _) => "The value at risk is the most that one attack route takes.",
        (null, not null) => "The value at risk is all value held, which is an upper bound.",
        _ => "The value at risk depends on other instances, so only a campaign gives it.",
    };

    private static InstanceFigure? Create(string name, string label, double? value, UnitInfo unit) =>
        value is { } number && double.IsFinite(number) ? Figures.Create(name, label, number, unit) : null;

    /// <summary>Returns the most that a route takes, or null unless that is known for every route.</summary>
    private static double? FindLargestTheft(InstanceSpec instance)
    {
        var routes = new ExactAnalysis(instance).GetRoutes(instance.Name);
        return routes.All(route => route.Takes < double.PositiveInfinity) ? routes.Max(route => route.Takes) : null;
    }

    /// <summary>Returns the quantities that have only their default, and whose doubling or halving enlarges a theft.
    /// </summary>
    private static string[] ListUnstatedBounds(InstanceSpec instance)
    {
        var kind = instance.Kind;
        var largest = FindLargestTheft(instance);
        bool EnlargesTheft(int index, double factor)
        {
            var parameter = kind.Parameters[index];
            double[] values = [.. instance.Values];
            values[index] = Math.Clamp(factor * values[index], parameter.Low, parameter.High);
            return !kind.Check(values).Any() && FindLargestTheft(instance with { Values = values }) > largest;
        }

        bool BoundsTheft(ParameterInfo parameter, int index) =>
            parameter.Unit is not null && !instance.WrittenParameters.Contains(parameter.Name)
            && (EnlargesTheft(index, 2) || EnlargesTheft(index, 0.5));

        return [.. kind.Parameters.Where(BoundsTheft).Select(parameter => parameter.Name)];
    }
}
