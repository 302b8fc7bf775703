using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The reader of campaign files. It reports all errors in one pass, each with its location.</summary>
public static class CampaignFile
{
    /// <summary>The supported version of the file format.</summary>
    public const int Version = 1;

    /// <summary>The largest value of <c>paths</c>.</summary>
    internal const int MaxPaths = 10_000_000;

    /// <summary>The largest value of <c>extraPaths</c>.</summary>
    internal const int MaxExtraPaths = 100_000_000;

    /// <summary>Keys of the top level.</summary>
    internal static readonly string[] Keys =
    [
        "version", "campaign", "description", "seed", "paths", "scenario", "sweep", "presets", "uncertainties",
        "current", "change", "labels", "measures", "costs", "objectives", "limits", "extraPaths",
        "exhaustive", "draft", "missing", AssumptionBinder.Key, IncludedFiles.Key, StoredMeasures.Key,
        CampaignAdjustments.Key, InstanceReferences.SnapshotsKey, "peaks", GoalBinder.Key,
    ];

    private static readonly string[] ScenarioKeys =
        ["horizon", "tick", "stressTick", "instances", "correlations", "stress", NamedCaseBinder.Key];

    /// <summary>Reads a campaign from text. Returns null after reporting at least one error.</summary>
    public static Campaign? Read(
        string text, ComponentCatalog catalog, DiagnosticBag problems, string file = "campaign") =>
        Read(file, Encoding.UTF8.GetBytes(text), catalog, problems);

    /// <summary>Reads a campaign from UTF-8 bytes. Returns null after reporting at least one error.</summary>
    /// <param name="file">Name of the file for messages.</param>
    /// <param name="bytes">The file's content.</param>
    /// <param name="catalog">The kinds that instances may have.</param>
    /// <param name="problems">The collector of errors and warnings.</param>
    /// <param name="tables">The tables that the campaign refers to, or null for none.</param>
    public static Campaign? Read(
        string file, ReadOnlySpan<byte> bytes, ComponentCatalog catalog, DiagnosticBag problems,
        TableSet? tables = null)
    {
        var root = SpecReader.Read(file, bytes, problems);
        return root is null ? null : Bind(root, Encoding.UTF8.GetString(bytes), catalog, problems, tables);
    }

    /// <summary>Binds a parsed tree, which may include overrides. Returns null after reporting an error.</summary>
    public static Campaign? Bind(
        SpecNode root, string text, ComponentCatalog catalog, DiagnosticBag problems, TableSet? tables = null) =>
        Bind(root, text, catalog, problems, tables, keepsRepeats: false);

    /// <summary>Binds a campaign with every point of its sample, as the runs of 0.1.0 number their results.</summary>
    public static Campaign? BindWithRepeats(
        SpecNode root, string text, ComponentCatalog catalog, DiagnosticBag problems, TableSet? tables) =>
        Bind(root, text, catalog, problems, tables, keepsRepeats: true);

    private static Campaign? Bind(
        SpecNode root, string text, ComponentCatalog catalog, DiagnosticBag problems, TableSet? tables,
        bool keepsRepeats)
    {
        if (root is not SpecMap map)
        {
            problems.Add(root, "SHAPE", $"a campaign must be a map with the keys {string.Join(", ", Keys)}");
            return null;
        }

        if (map.TryGet(IncludedFiles.Key, out var included))
        {
            problems.Add(included, "INCLUDE", "files cannot be included here, because only the campaign's text is "
                + "available; use the run or submit command, or copy the files' content into the campaign");
            return null;
        }

        if (!CheckVersion(map, problems) || SharedSettings.Expand(map, problems) is not { } expanded
            || !CampaignSize.CheckSections(expanded, problems)
            || InstanceReferences.Reject(expanded, catalog, problems))
        {
            return null;
        }

        expanded = new ParameterSynonyms(expanded, catalog).Replace(problems);
        var storedText = expanded == map ? text : CampaignAdjustments.Rewrite(text, expanded);
        try
        {
            return problems.StopAfterManyErrors(
                () => BindMap(expanded, storedText, catalog, problems, tables ?? TableSet.Empty, keepsRepeats));
        }
        catch (StateSizeException state)
        {
            var at = IncludedFiles.FindInstances(expanded)!.TryGet(state.Largest, out var largest) ? largest : map;
            problems.Add(at, "SPEC_SIZE", state.Message);
            return null;
        }
    }

    private static Campaign? BindMap(
        SpecMap map, string text, ComponentCatalog catalog, DiagnosticBag problems, TableSet tables, bool keepsRepeats)
    {
        var keys = new KeyReader(problems);
        keys.CheckKnown(map, Keys, FindPlace);
        var values = new ValueReader(problems);
        var scenario = keys.Map(map, "scenario");
        keys.CheckKnown(scenario, ScenarioKeys, FindPlace);
        var clock = new GridBinder(scenario, keys, values);
        var system = new ScenarioBinder(catalog, keys, values, tables).Read(scenario, map);
        BaseValueDefaults.Apply(map, system, values);
        var (sweep, current) = ReadSweep(map, system, keys, values, keepsRepeats);
        var measures = new MeasureBinder(system, keys, values, clock.ProvisionalGrid.Horizon);
        measures.Sums.Read(keys.OptionalMap(map, "measures"));
        var costs = measures.Sums.ReadCosts(keys.OptionalMap(map, "costs"));
        var objectives = new ObjectiveBinder(measures, keys, values).Read(
            keys.OptionalMap(map, "objectives"), costs, sweep.Axes.All(axis => axis.IsDecision(system.Instances)));
        var limits = measures.ReadLimits(keys.OptionalList(map, "limits"));
        var paths = (int)keys.Integer(map, "paths", min: 1, MaxPaths, defaultValue: null);
        var criteria = measures.ExpandSums(objectives.Select(o => o.Measure).Concat(limits.Select(t => t.Measure)));
        var stressCases = new UncertaintyBinder(system, sweep, keys, values)
            .Read(keys.OptionalMap(map, "uncertainties"), criteria);
        new SlotChecks(system, measures.All, criteria, catalog).Check(sweep, stressCases, map, problems);
        CheckConsistency(system, sweep, stressCases, clock, problems);
        var header = ReadHeader(map, keys, problems);
        var seed = keys.Integer(map, "seed", min: 0, max: long.MaxValue, defaultValue: 1);
        var extraPaths = ReadExtraPaths(map, keys, limits.Count > 0, paths);
        var inputLabels = new SettingAnnotationBinder(system, keys, values).ReadInputLabels(map);
        var goals = GoalBinder.Read(map, measures.All, keys);
        var assumptions = new AssumptionBinder(system, keys, values)
            .Read(map, sweep, stressCases, hasLimits: limits.Count > 0);
        CapFillDefaults.ApplyToVaried([.. stressCases.Axes, .. assumptions], system, problems);
        var stored = StoredMeasures.Read(map, system, measures.All, keys);
        if (problems.HasErrors)
        {
            return null;
        }

        var campaign = new Campaign
        {
            Name = header.Name,
            Description = header.Description,
            Seed = (ulong)seed,
            Paths = paths,
            ExtraPaths = extraPaths,
            IsExhaustive = header.IsExhaustive,
            IsDraft = header.IsDraft,
            MissingInputs = header.MissingInputs,
            Adjustments = header.Adjustments,
            Snapshots = header.Snapshots,
            InputLabels = inputLabels,
            Goals = goals,
            Grid = clock.ProvisionalGrid,
            Instances = TacticPins.PinVaried(system.Instances, sweep, stressCases),
            Shocks = system.Shocks,
            Crises = system.Crises,
            NamedCases = system.NamedCases,
            Correlations = system.Correlations,
            Sweep = keepsRepeats ? sweep : DistinctSample.ReplaceRepeats(sweep, (ulong)seed),
            StressCases = stressCases,
            Assumptions = assumptions,
            Current = current,
            Objectives = objectives,
            Limits = limits,
            Measures = measures.All,
            Costs = costs,
            Statistics = measures.Statistics,
            Catalog = catalog,
            Text = text,
            Tables = tables,
        };
        return CheckAndSchedule(StoredMeasures.Select(campaign, stored), system, clock, map, keys, measures);
    }

    /// <summary>Returns the entries of the section "current" that replace values of the scenario.</summary>
    internal static IEnumerable<SpecEntry> ListCurrent(SpecMap root) =>
        root.TryGet("current", out var node) && node is SpecMap current
            ? current.Entries.Where(entry => !GroupAxes.HasMultiples(entry)) : [];

    /// <summary>Returns the value that the section "current" gives to a setting or to its group, or null.</summary>
    internal static SpecNode? FindCurrent(SpecMap root, string key) =>
        ListCurrent(root).FirstOrDefault(entry => NamePattern.Covers(entry.Key, key))?.Value;

    private static Header ReadHeader(SpecMap map, KeyReader keys, DiagnosticBag problems)
    {
        var items = keys.OptionalList(map, "missing")?.Items ?? [];
        var missing = items.Select(item => keys.As<SpecScalar>(item, "a missing input", "text")?.Text).OfType<string>();
        var name = ReadName(map, keys, problems);
        string[] missingInputs = [.. missing];
        var adjustments = CampaignAdjustments.Read(map, keys);
        var isDraft = keys.Switch(map, "draft") || missingInputs.Length > 0 || adjustments.Exists(a => a.IsMaterial);
        var description = keys.OptionalText(map, "description") ?? "";
        var snapshots = InstanceReferences.ReadOrigins(map, keys);
        return new(name, description, isDraft, missingInputs, adjustments, snapshots, keys.Switch(map, "exhaustive"));
    }

    /// <summary>Runs the checks that need the whole campaign, and gives it its time grid.</summary>
    private static Campaign? CheckAndSchedule(
        Campaign campaign, BoundScenario system, GridBinder clock, SpecMap map, KeyReader keys, MeasureBinder measures)
    {
        var problems = keys.Problems;
        if (!CampaignSize.CheckResults(map, campaign, problems))
        {
            return null;
        }

        RequiredAmounts.Check(campaign, system, problems);
        RuleChecks.Check(campaign, system, measures.LimitLines, problems);
        PathCountChecks.Warn(campaign, measures.LimitLines, problems);
        UnusedStressChecks.Warn(campaign, system, problems);
        AttackChecks.Warn(campaign, system, problems);
        campaign = clock.Schedule(campaign, system) with { Warnings = problems.Warnings };
        StartChecks.Check(campaign, system, problems);
        if (!problems.HasErrors)
        {
            ContradictionChecks.Check(system, campaign.Sweep, campaign.StressCases, problems);
        }

        if (!problems.HasErrors)
        {
            measures.Figures.CheckValues(campaign);
        }

        if (keys.Switch(map, "peaks") && !problems.HasErrors)
        {
            campaign = WorstValues.MeasurePeaks(campaign);
        }

        return problems.HasErrors ? null : campaign;
    }

    private static (Sweep Sweep, long? Current) ReadSweep(
        SpecMap map, BoundScenario system, KeyReader keys, ValueReader values, bool keepsRepeats)
    {
        // A proposal is judged even if no objective ranks it, so it may also set only decision variables.
        var hasProposal = map.TryGet("presets", out var presets) && presets is SpecMap named
            && named.Entries.Any(preset => Preset.IsProposalName(preset.Key));
        var needsDecisions = hasProposal || (map.TryGet("objectives", out var goals)
            && goals is not SpecMap { Entries.Count: 0 } && ObjectiveBinder.CanRank(goals));
        var sweeps = new SweepBinder(system, keys, values);
        var section = keys.OptionalMap(map, "sweep");
        var written = sweeps.Read(section, needsDecisions);
        var design = keepsRepeats || keys.Problems.HasErrors ? written : DistinctSample.Limit(written);
        var (sweep, current) = new PresetBinder(system, keys, values).Read(map, design, needsDecisions);
        sweep = new SettingAnnotationBinder(system, keys, values).Read(map, sweep);
        CapFillDefaults.ApplyToWritten(system);
        CapFillDefaults.ApplyToVaried(sweep.Axes, system, keys.Problems);
        return sweeps.ApplySubset(section, sweep, current);
    }

    private static void CheckConsistency(
        BoundScenario system, Sweep sweep, StressCaseSet stressCases, GridBinder clock, DiagnosticBag problems)
    {
        if (problems.HasErrors)
        {
            return;
        }

        Axis[] axes = [.. sweep.Axes, .. stressCases.Axes];
        new GroupAxes(system, problems).RejectOverlaps(axes, sweep);
        CrossChainChecks.Warn(system, axes, problems);
        axes = [.. axes.SelectMany(axis => axis.Members)];
        SeriesBinder.CheckAlignment(system, axes, problems);
        ParameterWarnings.Warn(system, sweep, stressCases, problems);
        WarnAboutIneffectiveScaling(system, axes, problems);
        WarnAboutLongWindows(system, sweep, clock.ProvisionalGrid.Horizon, problems);
        var onsets = new OnsetChecks(system, stressCases, problems);
        onsets.Check(clock.LatestOnset, clock.ProvisionalGrid.Horizon);
        if (!problems.HasErrors)
        {
            onsets.WarnAboutConfigurations(sweep, clock.LatestOnset);
        }
    }

    /// <summary>Returns the place of a key that is often written at the wrong level, or null.</summary>
    private static string? FindPlace(string key) => key switch
    {
        "report" or "worth" => "in an entry of 'objectives'",
        "step" => "in an entry of 'change'",
        TacticPins.Key => "in an attack under 'scenario.stress'",
        _ when ScenarioKeys.Contains(key) => "under 'scenario'",
        _ when Keys.Contains(key) => "at the top level; remove its indentation",
        _ => null,
    };

    /// <summary>Reads the budget of paths for undecided results, or returns null if the campaign sets none.</summary>
    private static long? ReadExtraPaths(SpecMap map, KeyReader keys, bool hasLimits, int paths)
    {
        if (!map.TryGet("extraPaths", out var node))
        {
            return null;
        }

        var budget = keys.Integer(map, "extraPaths", min: 0, MaxExtraPaths, defaultValue: null);
        if (budget > 0 && !hasLimits)
        {
            keys.Problems.Warn(node, "PATHS", "extraPaths has no effect, because only a limit can be undecided; "
                + "add limits or remove extraPaths");
        }
        else if (budget > 0 && budget < 2L * paths)
        {
            keys.Problems.Warn(node, "PATHS", FormattableString.Invariant(
                $"extraPaths is the budget of all cases together, and doubling one case takes {2L * paths} paths; ")
                + "raise it, or write 0 to add none");
        }

        return budget;
    }

    /// <summary>Warns about windows that are longer than the horizon and therefore never complete.</summary>
    private static void WarnAboutLongWindows(BoundScenario system, Sweep sweep, double horizon, DiagnosticBag problems)
    {
        var axes = sweep.Axes.SelectMany(axis => axis.Members).ToLookup(axis => axis.Owner);
        foreach (var instance in system.Instances)
        {
            for (var p = 0; p < instance.Kind.Parameters.Count; p++)
            {
                var parameter = instance.Kind.Parameters[p];
                var axis = axes[instance.Name].FirstOrDefault(a => a.Target == AxisTarget.Instance && a.Parameter == p);
                var longest = axis?.Bounds.High ?? instance.Values[p];
                if (parameter.Unit == Second.Info && longest > horizon
                    && parameter.Name.EndsWith("window", StringComparison.OrdinalIgnoreCase))
                {
                    var place = system.Locations[instance.Name];
                    var at = place.TryGet(parameter.Name, out var node) ? node : place;
                    problems.WarnAbout(at, "WINDOW", instance.Name, name =>
                        $"{name}.{parameter.Name} is {QuantityFormat.Text(longest, Second.Info)}, longer than "
                        + $"the horizon of {QuantityFormat.Text(horizon, Second.Info)}, so the window never "
                        + "completes during the run");
                }
            }
        }
    }

    /// <summary>Warns about instances that only scale parameters that are 0 or none, and so have no effect.</summary>
    private static void WarnAboutIneffectiveScaling(BoundScenario system, Axis[] axes, DiagnosticBag problems)
    {
        static bool IsDirectPush(PortInfo port) => port.Kind == LaneKind.Push && port.Route!.Slots.Count == 1;
        var byName = system.Instances.ToDictionary(instance => instance.Name);
        var pushes =
            from source in system.Instances
            from port in source.Kind.Ports.Where(IsDirectPush)
            from targetName in source.Slots.GetValueOrDefault(port.Route!.Slots[0], [])
            select (Source: source, Target: byName[targetName], port.Route!.Port);
        var scalings =
            from push in pushes
            let scales = push.Target.Kind.FindPort(push.Port)?.Scales
            where scales is not null
            group scales by (push.Source, push.Target);
        foreach (var scaled in scalings)
        {
            var (source, target) = scaled.Key;
            var parameters = target.Kind.Parameters.Index()
                .Where(p => scaled.Contains(p.Item.Name.Split('.')[^1])).ToArray();
            if (parameters.All(p => target.Values[p.Index] is 0 or Quantity.None
                && !axes.Any(a => a.Owner == target.Name && a.Setting == p.Item)))
            {
                string ListNames(string name) => string.Join(" or ", parameters.Select(p => $"{name}.{p.Item.Name}"));
                problems.WarnAbout(system.Locations[source.Name], "IDLE", target.Name, name =>
                    $"{source.Name} has no effect on {name}, which has no limit to lower; set {ListNames(name)}");
            }
        }
    }

    private static bool CheckVersion(SpecMap map, DiagnosticBag problems)
    {
        if (!map.TryGet("version", out var version))
        {
            problems.Add(map, "SCHEMA", $"the key version is missing (supported: {Version})");
            return false;
        }

        if (version is SpecScalar { Text: "1" })
        {
            return true;
        }

        var text = version is SpecScalar scalar ? scalar.Text : version.Shape;
        problems.Add(version, "SCHEMA",
            $"version {Diagnostic.Quote(text).Trim('\'')} is not supported (supported: {Version})");
        return false;
    }

    private static string ReadName(SpecMap map, KeyReader keys, DiagnosticBag problems)
    {
        var name = keys.Text(map, "campaign");
        if (name is not null && !SafeName.IsValid(name.Text))
        {
            problems.Add(name, "OUTPUT_NAME", $"{Diagnostic.Quote(name.Text)} is not a valid name; {SafeName.Rule}");
        }

        return name?.Text ?? "";
    }

    /// <summary>The keys that concern the whole campaign, and need no other section to be read.</summary>
    private sealed record Header(
        string Name, string Description, bool IsDraft, string[] MissingInputs, List<Adjustment> Adjustments,
        string[] Snapshots, bool IsExhaustive);
}
