using System.Text;
using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Runs;

/// <summary>The migration that names the results of 0.1.0, which stored them by position.</summary>
/// <remarks>
/// The campaign gives the instances, the sums and the sweep. <c>released-measures.txt</c> gives the measures that each
/// kind had in 0.1.0, and never changes. The names are used only if they have the layout hash that the run recorded.
/// </remarks>
internal static class ReleasedColumns
{
    private static readonly Lazy<Dictionary<string, ReleasedKind>> Kinds = new(ReadKinds);

    /// <summary>Binds a campaign without the parameters that this version does not know. They add no column.</summary>
    public static Campaign? Outline(RunInputs inputs, ComponentCatalog catalog)
    {
        var problems = new DiagnosticBag();
        if (SpecReader.Read(inputs.Name, Encoding.UTF8.GetBytes(inputs.Text), problems) is not SpecMap root)
        {
            return null;
        }

        if (CampaignFile.BindWithRepeats(root, inputs.Text, catalog, problems, inputs.Tables) is { } campaign)
        {
            return campaign;
        }

        if (RequiredAmounts.Migrate(inputs.Text, problems, catalog) is { } migrated)
        {
            return Outline(inputs with { Text = migrated }, catalog);
        }

        var unknown = problems.Sorted().Where(problem => problem.Code == "UNKNOWN_KEY")
            .Select(problem => (problem.Line, problem.Column)).ToHashSet();
        var paths = ListEntries(root).Where(entry => unknown.Contains((entry.Line, entry.Column)))
            .Select(entry => entry.Value.Path);
        return CampaignFile.BindWithRepeats(
            root.Without([.. paths]), inputs.Text, catalog, new DiagnosticBag(), inputs.Tables);
    }

    /// <summary>Returns the columns of a campaign's results, or null if they do not have the recorded layout.</summary>
    public static RunColumns? Name(Campaign? campaign, string layout)
    {
        if (campaign is null)
        {
            return null;
        }

        // 0.1.0 did not round levels, and sampled the range between two listed numbers.
        var sweep = campaign.Sweep;
        var axes = sweep.Axes.Select(
            axis => (sweep.Design == Design.Grid ? axis : axis.SpanPair()) with { Digits = null });
        var columns = RunColumns.From(campaign with { Sweep = sweep with { Axes = [.. axes] } });
        if (ResultLayout.ComputeHash(campaign) == layout)
        {
            return columns;
        }

        var released = ListReleased(campaign, columns.Measures);
        return ResultLayout.ComputeHash(campaign, released.Select(m => (m.Name, m.Unit.Symbol))) == layout
            ? columns with { Measures = released }
            : null;
    }

    private static IEnumerable<SpecEntry> ListEntries(SpecNode node) => node switch
    {
        SpecMap map => map.Entries.SelectMany(entry => ListEntries(entry.Value).Prepend(entry)),
        SpecList list => list.Items.SelectMany(ListEntries),
        _ => [],
    };

    /// <summary>Lists the measures of the instances, again for each further named case, and then all others.</summary>
    private static List<MeasureColumn> ListReleased(Campaign campaign, IReadOnlyList<MeasureColumn> columns)
    {
        var all = campaign.Measures.Zip(columns, (spec, column) => (Spec: spec, Column: column)).ToList();
        var own = all.TakeWhile(measure => measure.Spec is { IsSum: false, Slot: null }
            && measure.Spec.BaseName == GetName(campaign.Instances[measure.Spec.Instance], measure.Spec)).ToList();
        var byInstance = own.Where(measure => measure.Spec.Name == measure.Spec.BaseName)
            .ToLookup(measure => measure.Spec.Instance, measure => (measure.Spec.Port.Name, measure.Column));
        var ordered = campaign.Instances.Index().OrderBy(instance => GetStage(instance.Item.Kind))
            .ThenBy(instance => instance.Item.Name, StringComparer.Ordinal);
        var instances = ordered.Select(i => (i.Item.Name, Columns: Restore(campaign, i.Item, byInstance[i.Index])))
            .ToList();
        var released = instances.SelectMany(instance => instance.Columns).ToList();
        foreach (var named in campaign.NamedCases)
        {
            var others = instances.Where(instance =>
                named != (campaign.NamedCases.FirstOrDefault(c => c.Includes(instance.Name))
                    ?? campaign.NamedCases[0]));
            released.AddRange(others.SelectMany(instance => instance.Columns)
                .Select(column => column with { Name = column.Name + NamedCase.Separator + named.Name }));
        }

        return [.. released, .. all.Skip(own.Count).Select(measure => measure.Column)];
    }

    private static int GetStage(ComponentKind kind) =>
        Kinds.Value.GetValueOrDefault(kind.Name)?.Stage ?? (int)kind.Stage;

    private static string GetName(InstanceSpec instance, MeasureSpec measure) =>
        $"{instance.Name}.{measure.Port.Name}{(measure.ListItemName is { } item ? $".{item}" : "")}";

    /// <summary>Returns the measures that an instance had in 0.1.0, given those that it has now.</summary>
    private static List<MeasureColumn> Restore(
        Campaign campaign, InstanceSpec instance, IEnumerable<(string Port, MeasureColumn Column)> present)
    {
        var byPort = present.ToLookup(measure => measure.Port, measure => measure.Column);
        if (!Kinds.Value.TryGetValue(instance.Kind.Name, out var kind) || instance.Kind.Program is not null)
        {
            return [.. present.Select(measure => measure.Column)];
        }

        // Data can exclude a measure, and so can the section "store".
        bool IsRemoved(MeasureColumn port) =>
            campaign.UnstoredMeasures.Count == 0 && instance.Kind.FindPort(port.Name) is null;
        return
        [
            .. kind.Ports.SelectMany(port => IsRemoved(port)
                ? [port with { Name = $"{instance.Name}.{port.Name}" }]
                : byPort[port.Name].Select(column => column with
                {
                    Unit = column.Unit.Symbol == port.Unit.Symbol ? column.Unit : port.Unit,
                    CanBeUndefined = port.CanBeUndefined,
                })),
        ];
    }

    /// <summary>Reads lines such as "chain 0 fee:USD wait:s?". The ? marks a measure that can be undefined.</summary>
    private static Dictionary<string, ReleasedKind> ReadKinds()
    {
        static MeasureColumn ReadPort(string text) => text.TrimEnd('?').Split(':') is [var name, var symbol]
            ? new MeasureColumn(name, ColumnUnit.FromSymbol(symbol)) { CanBeUndefined = text.EndsWith('?') }
            : throw new FormatException(text);

        using var file = new StreamReader(
            typeof(ReleasedColumns).Assembly.GetManifestResourceStream("released-measures.txt")!);
        var lines = file.ReadToEnd().ReplaceLineEndings("\n").Split('\n', StringSplitOptions.RemoveEmptyEntries);
        return lines.Select(line => line.Split(' ')).ToDictionary(
            words => words[0],
            words => new ReleasedKind(int.Parse(words[1], null), [.. words.Skip(2).Select(ReadPort)]));
    }

    /// <summary>The position of a kind within a tick, and its measures.</summary>
    private sealed record ReleasedKind(int Stage, MeasureColumn[] Ports);
}
