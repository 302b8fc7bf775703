using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The checks of the instances that configurations and stress cases put in slots.</summary>
/// <remarks>
/// Each instance must be compatible with its slot and with the instances in other slots. It must also have the ports
/// and parameters that references to the slot use.
/// </remarks>
/// <param name="system">The scenario as it was read.</param>
/// <param name="measures">All measures of the campaign.</param>
/// <param name="criteria">The measures that objectives and limits use.</param>
/// <param name="catalog">The component kinds.</param>
internal sealed class SlotChecks(
    BoundScenario system, IReadOnlyList<MeasureSpec> measures, IReadOnlyList<MeasureSpec> criteria,
    ComponentCatalog catalog)
{
    private const int MaxCombinations = 10_000;

    /// <summary>The most sets of substitutes to check over all slot assignments. It bounds the time to load.</summary>
    private const int MaxReferenceChecks = 100_000;

    private Axis[] _substitutionAxes = [];
    private Axis[] _slotParameterAxes = [];

    /// <summary>Reports the first incompatible combination of slot assignments.</summary>
    /// <param name="sweep">The configurations.</param>
    /// <param name="stressCases">The stress cases.</param>
    /// <param name="root">The campaign's tree, used to locate the error.</param>
    /// <param name="problems">The collector of errors.</param>
    public void Check(Sweep sweep, StressCaseSet stressCases, SpecMap root, DiagnosticBag problems)
    {
        // This is the first check that repeats its work for every variant of the scenario.
        if (!CampaignSize.CheckVariants(root, system.Instances.Count, sweep, stressCases, problems))
        {
            return;
        }

        Axis[] axes = [.. sweep.Axes.Concat(stressCases.Axes).Where(a => a.Target == AxisTarget.Slot)];
        _slotParameterAxes = [.. sweep.Axes.Concat(stressCases.Axes).SelectMany(axis => axis.Members)
            .Where(a => a.Target == AxisTarget.SlotParameter)];
        _substitutionAxes = [.. stressCases.Axes.Where(a => a.Target == AxisTarget.Substitute)];
        if (!system.IsValid || axes.Length + _slotParameterAxes.Length + _substitutionAxes.Length == 0)
        {
            return;
        }

        var slotCombinations = axes.Aggregate(1.0, (product, axis) => product * axis.Levels);
        if (!CanCheckReferences(slotCombinations))
        {
            problems.Add(root, "RANGE", "the substitutes under uncertainties and the varied slots have too many "
                + "combinations to check the references to slots; list fewer of them, or name the instances directly");
            return;
        }

        var cells = Enumerable.Range(0, CountCombinations(axes)).Select(c => GetCombination(axes, c));
        var extraCells = sweep.ExtraCells.Select(
            cell => sweep.Axes.Zip(cell).Where(a => a.First.Target == AxisTarget.Slot)
            .SelectMany(a => GetAssignments(a.First, a.Second)).ToArray());
        foreach (var assignments in cells.Concat(extraCells))
        {
            if (FindError(assignments) is { } combinedError)
            {
                // If one assignment is invalid on its own, only that one is reported.
                var (error, culprits) = assignments.Select(a => (Error: FindError(a), Culprits: new[] { a }))
                    .FirstOrDefault(single => single.Error is not null, (combinedError, assignments));
                problems.Add(FindLocation(root, culprits), error!.Value.Code,
                    (culprits.Length > 0 ? $"with {Describe(culprits)}: " : "") + error.Value.Message);
                return;
            }
        }
    }

    /// <summary>Returns the number of combinations of varied slots that are checked.</summary>
    public static int CountCombinations(Axis[] slotAxes) =>
        (int)Math.Min(slotAxes.Aggregate(1.0, (product, axis) => product * axis.Levels), MaxCombinations);

    private static string Describe(SlotAssignment[] assignments) =>
        string.Join(" and ", assignments.Select(n => $"{n.Owner}.{n.Slot} = {n.Level}"));

    /// <summary>Finds the node that declares one of the assignments, or else returns the root.</summary>
    private static SpecNode FindLocation(SpecMap root, SlotAssignment[] assignments)
    {
        IEnumerable<SpecNode> FindNodes(SpecNode? node, string key, string name) => node switch
        {
            SpecMap map => map.Entries.SelectMany(entry => entry switch
            {
                _ when NamePattern.Covers(entry.Key, key) => FindNodes(entry.Value, "", name),
                { Value: SpecMap inner } => FindNodes(inner, key, name),
                _ => [],
            }),
            SpecList list => list.Items.SelectMany(i => FindNodes(i, key, name)),
            SpecScalar scalar when key.Length == 0 && scalar.Text == name => [scalar],
            _ => [],
        };
        return assignments.SelectMany(n => FindNodes(root, $"{n.Owner}.{n.Slot}", n.Level)).FirstOrDefault(root);
    }

    private IEnumerable<SlotAssignment> GetAssignments(Axis axis, double value) =>
        SlotAssignment.List(axis, value, system.Instances);

    private SlotAssignment[] GetCombination(Axis[] axes, int rest) => [.. axes.SelectMany(axis =>
    {
        var level = rest % axis.Levels;
        rest /= axis.Levels;
        return GetAssignments(axis, axis.Value(level));
    })];

    private (string Code, string Message)? FindError(params SlotAssignment[] assignments)
    {
        var wired = SlotNames.Resolve(system.Instances, assignments);
        var problems = new DiagnosticBag();
        new WiringChecks(problems, system.Locations, catalog).Check(wired, new Dictionary<string, string>());
        var wiringErrors = problems.Sorted().Select(p => (p.Code, p.Message));
        var shockErrors = system.Shocks.SelectMany(s => s.Targets.SelectMany(target =>
            FindMissingPort(wired, target, s.Kind.Shock!.StressInput, s.Name, p => p.Kind == LaneKind.StressInput)));
        var measureErrors = measures.Where(m => m.Slot is not null).SelectMany(m => FindMissingMeasure(wired, m));

        // A parameter of a slot's instance has no effect in a configuration that leaves the slot empty.
        var parameterErrors = _slotParameterAxes.SelectMany(
            a => SlotNames.Find(wired, a.Owner) is { } occupant ? FindParameterErrors(a, occupant) : []);
        var errors = FindEmptySlotErrors(wired, assignments).Concat(wiringErrors)
            .Concat(FindDuplicateTargets(wired)).Concat(shockErrors).Concat(measureErrors)
            .Concat(parameterErrors).Concat(FindSubstitutionErrors(wired)).Concat(FindReferenceErrors(wired));
        return errors.Select(error => ((string, string)?)error).FirstOrDefault();
    }

    /// <summary>Finds the instances that need a slot which is left empty, as their own or through a reference.
    /// </summary>
    private static IEnumerable<(string Code, string Message)> FindEmptySlotErrors(
        IReadOnlyList<InstanceSpec> wired, SlotAssignment[] assignments)
    {
        if (Array.TrueForAll(assignments, assignment => assignment.Instance is not null))
        {
            yield break;
        }

        foreach (var instance in wired)
        {
            foreach (var needed in instance.Kind.RequiredSlotGroups.Where(n => !n.Any(instance.Slots.ContainsKey)))
            {
                yield return ("MISSING_KEY", $"{instance.Name} needs {string.Join(" or ", needed)}; keep one of them");
            }

            foreach (var (slot, names) in instance.Slots)
            {
                if (names.FirstOrDefault(name => SlotNames.Find(wired, name) is null) is { } reference)
                {
                    yield return ("UNKNOWN_REF",
                        $"{instance.Name}.{slot} refers to {reference}, which is then empty; name an instance there");
                }
            }
        }
    }

    private IEnumerable<(string Code, string Message)> FindSubstitutionErrors(IReadOnlyList<InstanceSpec> wired) =>
        from axis in _substitutionAxes
        from substitute in axis.LevelLabels!
        let reason = SubstituteBinder.FindIncompatibility(system, wired, criteria, axis.Owner, substitute)
        where reason is not null
        select ("WRONG_KIND", $"{substitute} cannot replace {axis.Owner}: {reason}");

    private SubstitutedReferences ListReferences(IReadOnlyList<InstanceSpec> wired) =>
        new(system, wired, criteria, _slotParameterAxes.Select(axis => axis.Owner));

    /// <summary>Returns false if the references to slots would need more checks than loading may take.</summary>
    private bool CanCheckReferences(double slotCombinations)
    {
        if (_substitutionAxes.Length == 0 || ListReferences(system.Instances).IsEmpty)
        {
            return true;
        }

        var sets = CombineSubstitutions().Take(MaxCombinations + 1).Count();
        return Math.Max(sets, slotCombinations) <= MaxCombinations && sets * slotCombinations <= MaxReferenceChecks;
    }

    /// <summary>Checks the references to slots under every combination of substitutes.</summary>
    private IEnumerable<(string Code, string Message)> FindReferenceErrors(IReadOnlyList<InstanceSpec> wired)
    {
        var references = ListReferences(wired);
        if (references.IsEmpty || _substitutionAxes.Length == 0)
        {
            yield break;
        }

        foreach (var substitutions in CombineSubstitutions())
        {
            var names = string.Join(" and ", substitutions.Select(pair => $"{pair.By} replaces {pair.Replaced}"));
            foreach (var error in references.FindErrors(substitutions))
            {
                yield return ("WRONG_KIND", $"if {names} under uncertainties, {error}");
            }
        }
    }

    /// <summary>Returns every set of substitutions that has at most one substitute for each instance.</summary>
    private IEnumerable<(string Replaced, string By)[]> CombineSubstitutions()
    {
        IEnumerable<(string Replaced, string By)[]> sets = [[]];
        foreach (var axis in _substitutionAxes)
        {
            sets = sets.SelectMany(set => axis.LevelLabels!.Select(by => set.Append((axis.Owner, by)).ToArray())
                .Prepend(set));
        }

        return sets;
    }

    /// <summary>Returns errors if the slot's instance lacks the varied parameter or rejects a level.</summary>
    private static IEnumerable<(string Code, string Message)> FindParameterErrors(Axis axis, InstanceSpec occupant)
    {
        var index = occupant.Kind.IndexOf(axis.Field);
        if (index < 0 || occupant.Kind.Parameters[index].Property != axis.Setting!.Property)
        {
            return [("UNKNOWN_PARAMETER",
                $"{axis.Name} needs '{axis.Field}', which {occupant.Kind.NameWithArticle} lacks")];
        }

        return (axis.ListedLevels ?? [axis.From, axis.To])
            .SelectMany(level => occupant.Kind.Check([.. occupant.Values.Select((v, p) => p == index ? level : v)]))
            .Select(p => ("RANGE", $"in some configurations {p.Message}"));
    }

    /// <summary>Finds instances that fill a crisis role under two names and so would be shocked twice.</summary>
    private IEnumerable<(string Code, string Message)> FindDuplicateTargets(IReadOnlyList<InstanceSpec> wired)
    {
        var namesByShock =
            from shock in system.Shocks
            where shock.Time.IsNested
            let target = SlotNames.Find(wired, shock.Target)
            where target is not null
            group shock.Target by (shock.Kind, shock.Values, shock.Time, target.Name);
        return
            from same in namesByShock
            where same.Distinct().Count() > 1
            let names = string.Join(" and ", same.Distinct())
            select ("DUPLICATE", $"{names} are both {same.Key.Name}, which would be shocked twice");
    }

    private static IEnumerable<(string Code, string Message)> FindMissingMeasure(
        IReadOnlyList<InstanceSpec> wired, MeasureSpec measure)
    {
        if (measure.Figure is { } figure && SlotNames.Find(wired, measure.Slot!) is { } occupant)
        {
            var message = $"{measure.Name} needs '{figure.Name}', which {occupant.Kind.NameWithArticle} lacks";
            return FigureBinder.HasFigure(occupant, figure) ? [] : [("WRONG_KIND", message)];
        }

        return FindMissingPort(wired, measure.Slot!, measure.Port.Name, measure.Name,
            port => port.Aggregation == measure.Port.Aggregation && port.Unit.IsCompatibleWith(measure.Port.Unit));
    }

    /// <summary>Returns an error if a slot reference is unresolved or its instance lacks a required port.</summary>
    private static IEnumerable<(string Code, string Message)> FindMissingPort(
        IReadOnlyList<InstanceSpec> wired, string name, string port, string requiredBy, Func<PortInfo, bool> fits)
    {
        if (SlotNames.Find(wired, name) is not { } found)
        {
            yield return ("UNKNOWN_REF",
                SlotNames.DescribeAmbiguity(wired, name) ?? $"{requiredBy} refers to {name}, which is not set");
        }
        else if (found.Kind.FindPort(port) is not { } foundPort || !fits(foundPort))
        {
            yield return ("WRONG_KIND", $"{requiredBy} needs '{port}', which {found.Kind.NameWithArticle} lacks");
        }
    }
}
