using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Grains.Snapshots;

/// <summary>The creation of key figures.</summary>
internal static class Figures
{
    public static InstanceFigure Create(string name, string label, double value, UnitInfo? unit) =>
        new(name, label, value, QuantityFormat.Text(value, unit));

    public static InstanceFigure Dollars(string name, string label, double value) =>
        Create(name, label, value, Usd.Info);

    /// <summary>Returns the figures of an instance's tables.</summary>
    public static IEnumerable<InstanceFigure> FromTables(InstanceSpec instance) => instance.Inputs
        .SelectMany(input => input.Summary.Figures).Where(figure => double.IsFinite(figure.Value))
        .Select(figure => Create(figure.Name, figure.Label, figure.Value, figure.Unit));

    /// <summary>Returns the value of a parameter, or null if the kind has no such parameter or it is none.</summary>
    public static double? FindValue(InstanceSpec instance, string parameter) =>
        instance.Kind.IndexOf(parameter) is >= 0 and var index && double.IsFinite(instance.Values[index])
            ? instance.Values[index]
            : null;

    /// <summary>Returns a note that names those of some parameters that have their default, if there are any.</summary>
    public static IEnumerable<string> DescribeDefaults(InstanceSpec instance, params string[] parameters)
    {
        var unset = parameters.Except(instance.WrittenParameters).Where(name => instance.Kind.IndexOf(name) >= 0)
            .Where(name => !instance.Kind.Parameters[instance.Kind.IndexOf(name)].IsDefaultFromData).ToList();
        return unset.Count == 0
            ? []
            : [$"The snapshot does not set {string.Join(", ", unset)}, so the figures use the ASSUMED defaults."];
    }
}
