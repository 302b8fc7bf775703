using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Inputs;
using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The binder of the keys of an instance that refer to tables of input data.</summary>
/// <param name="problems">The collector of errors.</param>
/// <param name="tables">The tables that accompany the campaign.</param>
internal sealed class DataBinder(DiagnosticBag problems, TableSet tables)
{
    /// <summary>Returns the kind with the instance's data, or null after reporting a problem.</summary>
    /// <param name="instance">The keys of the instance.</param>
    /// <param name="kind">Its kind.</param>
    /// <param name="variedKeys">Its settings that other sections of the campaign name.</param>
    public ComponentKind? Bind(SpecMap instance, ComponentKind kind, IEnumerable<string>? variedKeys = null)
    {
        var data = new IInputData?[kind.DataInputs.Count];
        var isValid = true;
        foreach (var (index, input) in kind.DataInputs.Index())
        {
            if (instance.TryGet(input.Name, out var node))
            {
                data[index] = Decode(input, node) switch
                {
                    PositionBook book => AddNamedKeys(book, instance, kind, variedKeys),
                    MarginBook book => book with { NamedKeys = [.. ListNamedKeys(instance, variedKeys)] },
                    var other => other,
                };
                isValid &= data[index] is not null;
            }
        }

        if (!isValid)
        {
            return null;
        }

        return data.Any(item => item is not null) ? kind.WithData(data) : kind;
    }

    /// <summary>Describes the tables of an instance that was bound, and reports their warnings.</summary>
    public List<InputTable> Describe(string name, SpecMap instance, ComponentKind kind)
    {
        var inputs = new List<InputTable>();
        foreach (var input in kind.DataInputs)
        {
            if (instance.TryGet(input.Name, out var node))
            {
                var table = tables.Find(Table.ParseReference(((SpecScalar)node).Text)!)!;
                var summary = DataFormatCatalog.Find(input)!.Describe(table);
                foreach (var warning in summary.Warnings)
                {
                    problems.WarnAbout(instance, "INPUT_DATA", name, owner => $"{owner}.{input.Name}: {warning}");
                }

                inputs.Add(new InputTable($"{name}.{input.Name}", table.Hash, summary));
            }
        }

        return inputs;
    }

    private static PositionBook AddNamedKeys(
        PositionBook book, SpecMap instance, ComponentKind kind, IEnumerable<string>? variedKeys)
    {
        // The binder of the parameters reports a switch that is invalid.
        var reader = new KeyReader(new DiagnosticBag());
        var filled = CapFillDefaults.ListRequested(book, kind, name => reader.Switch(instance, name));
        var keys = ListNamedKeys(instance, variedKeys).Union(filled.Select(cap => cap.FillKey)).ToList();
        return keys.Count > 0 ? book with { NamedKeys = keys } : book;
    }

    private static IEnumerable<string> ListNamedKeys(SpecMap instance, IEnumerable<string>? variedKeys) =>
        InstanceDefinition.Flatten(instance).Keys.Union(variedKeys ?? [])
            .Where(key => FillSwitches.IsTermOfBook(key) || key is "supplyCap" or "borrowCap");

    private IInputData? Decode(DataInputInfo input, SpecNode node)
    {
        if (DataFormatCatalog.Find(input) is not { } format)
        {
            problems.Add(node, "TABLE", $"{input.Name} has the type {input.Property.PropertyType.Name}, which cannot "
                + "be read from files; the component must use one of the built-in types of input data");
            return null;
        }

        if (node is not SpecScalar scalar || Table.ParseReference(scalar.Text) is not { } hash)
        {
            problems.Add(node, "TABLE", $"{input.Name} names files, which a cluster does not read; start the "
                + "campaign with scenariogrid run or submit, or in the editor of scenariogrid ui");
            return null;
        }

        if (tables.Find(hash) is not { } table)
        {
            problems.Add(node, "TABLE_MISSING", $"table {hash} is not available; keep the folder "
                + $"'{TableSet.FolderName}' beside the campaign file, or name the original files instead");
            return null;
        }

        try
        {
            return format.Decode(table);
        }
        catch (TableException e)
        {
            problems.Add(node, "TABLE", e.Message);
            return null;
        }
    }
}
