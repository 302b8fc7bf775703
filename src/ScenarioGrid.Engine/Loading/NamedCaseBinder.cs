using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The binder of <c>scenario.cases</c>, which lists the stress entries of each named case.</summary>
internal sealed class NamedCaseBinder(KeyReader keys, StressBinder stress)
{
    public const string Key = "cases";

    /// <summary>The largest number of named cases. Each multiplies the time and the memory of a run.</summary>
    public const int MaxCases = 64;

    public IReadOnlyList<NamedCase> Read(SpecMap scenario)
    {
        if (keys.OptionalMap(scenario, Key) is not { } map)
        {
            return NamedCase.Default;
        }

        if (map.Entries.Count is 0 or > MaxCases)
        {
            keys.Problems.Add(map, "RANGE", $"{Key} has {map.Entries.Count} entries; name from 1 to {MaxCases} cases");
            return NamedCase.Default;
        }

        // An entry with an error has no name, so references to it must not be reported again.
        var checksNames = !keys.Problems.HasErrors;
        var lists = map.Entries.Select(entry => ReadEntries(map, entry)).ToList();
        var listedAnywhere = lists.SelectMany(list => list).Select(item => item.Text).ToList();
        var cases = new List<NamedCase>();
        foreach (var (entry, list) in map.Entries.Zip(lists))
        {
            var off = listedAnywhere.Except(list.Select(item => item.Text)).ToHashSet();
            var namedCase = new NamedCase(entry.Key, [.. stress.Times.Keys.Where(name => IsWithin(name, off))]);
            cases.Add(namedCase);
            if (checksNames)
            {
                list.ForEach(item => CheckEntry(item, namedCase));
            }
        }

        return cases;
    }

    private List<SpecScalar> ReadEntries(SpecMap map, SpecEntry entry)
    {
        keys.ValidateName(map.File, entry.Line, entry.Column, entry.Key);
        if (map.Entries.First(other => SafeName.HaveSameColumn(other.Key, entry.Key)) is var first && first != entry)
        {
            keys.Problems.Add(map.File, entry.Line, entry.Column, "DUPLICATE_NAME",
                $"{entry.Key} and {first.Key} would have the same column names in the results; rename one of them");
        }

        var list = keys.As<SpecList>(entry.Value, entry.Key, "a list of names of stress entries, like [crash, halt]");
        var items = (list?.Items ?? []).Select(item => keys.As<SpecScalar>(item, entry.Key, "names of stress entries"));
        return [.. items.OfType<SpecScalar>().Where(item => !stress.IsDisabled(item.Text))];
    }

    private void CheckEntry(SpecScalar item, NamedCase namedCase)
    {
        if (!stress.Times.TryGetValue(item.Text, out var time))
        {
            keys.Problems.Add(item, "UNKNOWN_REF", $"no entry under 'stress' is named {Diagnostic.Quote(item.Text)}; "
                + $"give the entry that name, or correct it (known: {string.Join(", ", stress.Times.Keys.Take(20))})");
        }
        else if (!namedCase.Includes(item.Text))
        {
            keys.Problems.Add(item, "NO_EFFECT",
                $"{item.Text} is part of {time.After}, which is off in {namedCase.Name}; list {time.After} too");
        }
    }

    /// <summary>Returns true if an entry is one of some entries, or is nested in one.</summary>
    private bool IsWithin(string name, HashSet<string> entries) => entries.Contains(name)
        || (stress.Times[name] is { IsNested: true, After: { } parent } && IsWithin(parent, entries));
}
