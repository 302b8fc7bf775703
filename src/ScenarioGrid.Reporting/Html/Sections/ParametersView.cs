using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html.Sections;

/// <summary>
/// The swept parameters, the current configuration, the presets and the parameters of every instance.
/// </summary>
public sealed class ParametersView(ReportData data)
    : SectionView<ParametersSection, ParametersView>("parameters", "Parameters")
{
    public override string Title => "All parameters";

    public IReadOnlyList<SweptRow> Swept => field ??= [.. data.Outcome.Grid.SweptAxes.Select(CreateSweptRow)];

    /// <summary>Whether there are presets or a current configuration.</summary>
    public bool HasNamedConfigurations => data.NamedCells.Count > 0;

    public IEnumerable<NamedRow> Named => data.NamedCells.Select(cell =>
        new NamedRow(cell.Index, data.Campaign.GetCellName(cell.Index)!, ConfigurationRow.FormatSettings(data, cell)));

    /// <summary>The instances and attacks in execution order, followed by the shocks.</summary>
    public IEnumerable<Instance> Instances => data.Campaign.Instances.Select(CreateInstance)
        .Concat(data.Campaign.Shocks.Select(shock => CreateInstance(shock.Name, shock.Kind, shock.Values)));

    private CampaignInputs Inputs => field ??= new CampaignInputs(data.Campaign);

    /// <summary>Returns whether the sweep varies the parameter at an index of an instance or shock.</summary>
    internal static bool IsSwept(ReportData data, string owner, ParameterInfo parameter) =>
        data.Outcome.Grid.SweptAxes.Any(axis => axis.Target switch
        {
            AxisTarget.Schedule or AxisTarget.Slot => false,
            AxisTarget.SlotParameter => axis.Setting!.Property == parameter.Property,
            _ => axis.Field == parameter.Name && axis.HasOwner(owner),
        });

    private static string DescribeAxis(Axis axis) => axis switch
    {
        { Setting.Property: { } property } => XmlDocs.Summary(property),
        { Target: AxisTarget.Slot } => $"The instance in the {axis.Field} slot of {axis.Owner}.",
        _ => "A field of the stress schedule.",
    };

    private static string DescribeRange(ParameterInfo parameter)
    {
        if (parameter.Choices is { } choices)
        {
            return string.Join(", ", choices);
        }

        if (parameter.IsSwitch)
        {
            return "on, off";
        }

        var low = QuantityFormat.Input(parameter.Low, parameter.Unit);
        var high = QuantityFormat.Input(parameter.High, parameter.Unit);
        return parameter.AllowsNone ? $"{low} to {high}, or none" : $"{low} to {high}";
    }

    private SweptRow CreateSweptRow(Axis axis, int index)
    {
        var grid = data.Outcome.Grid;
        var from = data.Label(index, axis.ListedLevels?[0] ?? axis.From);
        var to = data.Label(index, axis.ListedLevels?[^1] ?? axis.To);
        var levels = grid.IsFullGrid ? $"{axis.Levels}" : $"{grid.SweptCount} points";
        return new SweptRow(axis.Name, from, to, levels, DescribeDesign(axis), DescribeAxis(axis));
    }

    private string DescribeDesign(Axis axis)
    {
        if (!data.Outcome.Grid.IsFullGrid)
        {
            return data.Campaign.Sweep.Design == Design.LatinHypercube ? "Latin hypercube" : "Sobol points";
        }

        return axis switch
        {
            { ListedLevels: not null } => "list",
            { Scale: AxisScale.Log } => "logarithmic range",
            _ => "range",
        };
    }

    private Instance CreateInstance(InstanceSpec instance)
    {
        var slots = instance.Slots.OrderBy(slot => slot.Key, StringComparer.Ordinal)
            .Select(slot => $"{slot.Key} = {string.Join(" + ", slot.Value)}");
        var wiring = instance.Slots.Count == 0 ? null : $"Wired to: {string.Join(", ", slots)}";
        return CreateInstance(instance.Name, instance.Kind, instance.Values) with { Wiring = wiring };
    }

    private Instance CreateInstance(string name, ComponentKind kind, double[] values)
    {
        var parameters = kind.Parameters.Select((parameter, i) => new ParameterRow(
            parameter.Name,
            IsSwept(data, name, parameter) ? null : ReportData.ParameterText(parameter, values[i]),
            DescribeOrigin(name, parameter),
            DescribeRange(parameter),
            XmlDocs.Summary(parameter.Property)));
        return new Instance(name, kind.Name, XmlDocs.Summary(kind.Type), Wiring: null, [.. parameters]);
    }

    private string DescribeOrigin(string owner, ParameterInfo parameter) => Inputs.Find(owner, parameter.Name) switch
    {
        { Origin: InputOrigin.File } => "your file",
        { Origin: InputOrigin.Data } => "your data",
        { Origin: InputOrigin.SourcedDefault } input => $"default: {input.Source}",
        { } => "assumed",
        null => parameter is { ExclusionReason: null, IsNumericalSetting: true } ? "numerical setting" : "not used",
    };

    public sealed record SweptRow(
        string Name, string From, string To, string Levels, string Design, string Description);

    public sealed record NamedRow(long Cell, string Name, IEnumerable<(string Name, string Value)> Settings);

    public sealed record Instance(
        string Name, string Kind, string Description, string? Wiring, IReadOnlyList<ParameterRow> Parameters);

    /// <summary>A parameter of an instance. The value is null if the parameter is swept.</summary>
    public sealed record ParameterRow(string Name, string? Value, string Origin, string Range, string Description);
}
