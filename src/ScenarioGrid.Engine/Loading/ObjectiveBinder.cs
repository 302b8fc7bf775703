using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The binder of objectives and of their prices in terms of the primary objective.</summary>
internal sealed class ObjectiveBinder(MeasureBinder measures, KeyReader keys, ValueReader values)
{
    /// <summary>The largest number of objectives.</summary>
    public const int MaxObjectives = 6;

    private const string WorthKey = "worth";

    private static readonly string[] Verbs = ["minimise", "maximise", "report", "minimize", "maximize"];

    /// <summary>Returns false if the section only reports figures, so that no circumstance can be ranked.</summary>
    public static bool CanRank(SpecNode section) => section is not SpecMap map || !map.Entries.All(
        entry => entry.Value is SpecMap { Entries: [{ Key: "report" }] }
            || (entry.Value is SpecScalar scalar && scalar.Text.StartsWith("report ", StringComparison.Ordinal)));

    /// <summary>Reads the objectives, and moves the primary one to the front.</summary>
    /// <param name="map">The <c>objectives</c> section, or null.</param>
    /// <param name="costs">The measures of the cost entries. The total follows the last of them.</param>
    /// <param name="variesOnlyDecisions">False if the sweep varies circumstances, which must not be ranked.</param>
    public IReadOnlyList<ObjectiveSpec> Read(SpecMap? map, IReadOnlyList<int> costs, bool variesOnlyDecisions)
    {
        // 'objectives: {}' turns off all objectives, including the total cost.
        var ranksByCost = costs.Count > 0 && variesOnlyDecisions && map is not { Entries.Count: 0 };
        int? totalCost = ranksByCost ? costs[^1] + 1 : null;
        var errorsBefore = keys.Problems.Count;
        var entries = (map?.Entries ?? []).Select(ReadEntry).OfType<Entry>().ToList();
        if (entries.Count > MaxObjectives)
        {
            keys.Problems.Add(
                map!, "RANGE", $"at most {MaxObjectives} objectives are allowed, but there are {entries.Count}");
        }

        var primary = entries.Find(e => !e.Objective.IsReportOnly && e.Objective.Measure == totalCost)
            ?? CreateCostObjective(totalCost)
            ?? entries.Find(e => !e.Objective.IsReportOnly);
        if (primary is null || keys.Problems.Count > errorsBefore)
        {
            return [.. entries.Select(entry => entry.Objective)];
        }

        if (primary.Worth is { } worth)
        {
            keys.Problems.Add(worth, "NO_EFFECT", $"{primary.Objective.Axis} is the primary objective, in whose unit "
                + "the others are priced; remove its worth");
        }

        foreach (var entry in entries.Where(e => e.Worth is not null && e != primary && IsCountedIn(primary, e)))
        {
            keys.Problems.Warn(entry.Worth!, "DOUBLE_COUNT", $"{entry.Objective.Axis} is already part of "
                + $"{primary.Objective.Axis}, so its worth counts it a second time; remove the worth");
        }

        return [primary.Objective, .. entries.Where(e => e != primary).Select(e => AddPrice(e, primary.Objective))];
    }

    /// <summary>Returns true if an objective is the same statistic of a term of the primary objective.</summary>
    private bool IsCountedIn(Entry primary, Entry entry) => entry.Objective.Statistic == primary.Objective.Statistic
        && measures.ExpandSums([entry.Objective.Measure]) is [_, ..] terms
        && terms.All(measures.ExpandSums([primary.Objective.Measure]).Contains);

    private Entry? CreateCostObjective(int? totalCost) => totalCost is { } measure
        ? new Entry(new ObjectiveSpec(measures.All[measure].Name, measure, "mean", Maximise: false), Worth: null)
        : null;

    private Entry? ReadEntry(SpecEntry entry)
    {
        if (entry.Value is SpecMap map)
        {
            return ReadMap(entry.Key, map);
        }

        if (keys.As<SpecScalar>(entry.Value, entry.Key, "text like 'minimise vaults.badDebt.es99'") is not { } scalar)
        {
            return null;
        }

        var words = scalar.Text.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        if (words is not ([_, _] or [_, _, "in", _]) || !Verbs.Contains(words[0]))
        {
            var form = scalar.Text.Contains($" {WorthKey}", StringComparison.Ordinal)
                ? "a priced objective as a map like {maximise: instance.measure.statistic, worth: 40k USD per point}"
                : "'minimise instance.measure.statistic', 'maximise ...' or 'report ...'";
            keys.Problems.Add(scalar, "EXPRESSION", $"{entry.Key}: write {form}");
            return null;
        }

        var subject = string.Join(' ', words[1..]);
        return Resolve(entry.Key, words[0], scalar, subject) is { } objective ? new Entry(objective, null) : null;
    }

    private Entry? ReadMap(string name, SpecMap map)
    {
        var errorsBefore = keys.Problems.Count;
        keys.CheckKnown(map, [.. Verbs, WorthKey]);
        if (map.Entries.Where(entry => Verbs.Contains(entry.Key)).ToList() is not [var verb])
        {
            if (keys.Problems.Count == errorsBefore)
            {
                keys.Problems.Add(map, "EXPRESSION", $"{name} needs exactly one of minimise, maximise and report");
            }

            return null;
        }

        if (keys.As<SpecScalar>(verb.Value, verb.Key, "a statistic like 'vaults.badDebt.es99'") is not { } scalar
            || Resolve(name, verb.Key, scalar, scalar.Text) is not { } objective)
        {
            return null;
        }

        var worth = map.TryGet(WorthKey, out var node)
            ? keys.As<SpecScalar>(node, WorthKey, "text like '40k USD per point'")
            : null;
        if (worth is not null && objective.IsReportOnly)
        {
            keys.Problems.Add(worth, "NO_EFFECT",
                $"{name} is only reported, so its worth has no effect; write minimise or maximise instead of report");
        }

        return new Entry(objective, worth);
    }

    private ObjectiveSpec? Resolve(string name, string verb, SpecScalar at, string text) =>
        measures.FindInCase(at, text) is var (measure, statistic)
            ? new ObjectiveSpec(name, measure, statistic, Maximise: verb is "maximise" or "maximize")
            {
                IsReportOnly = verb == "report",
            }
            : null;

    /// <summary>Reads a worth such as "40k USD per point" or "1 point per 2M USD".</summary>
    private ObjectiveSpec AddPrice(Entry entry, ObjectiveSpec primary)
    {
        var objective = entry.Objective;
        if (entry.Worth is not { } worth)
        {
            return objective;
        }

        if (worth.Text.Split(" per ", StringSplitOptions.TrimEntries) is not [var amount, { Length: > 0 } basis])
        {
            keys.Problems.Add(worth, "EXPRESSION", $"write the worth as an amount of {primary.Axis}, then 'per', then "
                + $"an amount of {objective.Axis}, as in '40k USD per point'");
            return objective;
        }

        double? ReadAmount(string text, string side, ObjectiveSpec of) => DifferenceReader.Read(
            values, worth, text, $"the amount of {of.Axis} {side} 'per'", measures.GetUnit(of.Measure, of.Statistic));
        var price = ReadAmount(amount, "before", primary)
            / ReadAmount(char.IsLetter(basis[0]) || basis[0] == '%' ? $"1 {basis}" : basis, "after", objective);
        if (price is 0 or double.PositiveInfinity)
        {
            keys.Problems.Add(worth, "RANGE", "the ratio of the two amounts is too large or too small to compute with");
        }

        return objective with { Worth = price, WorthText = worth.Text };
    }

    private sealed record Entry(ObjectiveSpec Objective, SpecScalar? Worth);
}
