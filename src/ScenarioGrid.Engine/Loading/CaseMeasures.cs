using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The measures of each named case, and the binder of the words "in CASE" after a measure.</summary>
/// <param name="system">The bound scenario.</param>
/// <param name="problems">The collector of errors.</param>
/// <param name="all">All measures. Those of further cases are appended to this list.</param>
internal sealed class CaseMeasures(BoundScenario system, DiagnosticBag problems, MeasureList all)
{
    private readonly HashSet<int> _costs = [];

    private IReadOnlyList<NamedCase> Cases => system.NamedCases;

    /// <summary>Splits text such as "bridge.queue.p95 in busy-day". The case is null if none is named.</summary>
    public static (string Subject, string? Case) Split(string text) =>
        text.Split(" in ", 2, StringSplitOptions.TrimEntries) is [var subject, var name]
            ? (subject, name)
            : (text, null);

    /// <summary>Appends the measures of some ports: first under their own names, then for each further case.</summary>
    public void Add(params IEnumerable<MeasureSpec> measures)
    {
        var first = measures.Select(measure => measure with { Case = ListCases(measure).FirstOrDefault() }).ToList();
        all.Add(first);
        foreach (var index in Enumerable.Range(0, Cases.Count))
        {
            all.Add(first.Where(measure => measure.Case != index).Select(measure => Rename(measure, index)));
        }
    }

    /// <summary>Records that a sum is a cost, whose terms have each chosen their case.</summary>
    public void MarkAsCost(int sum) => _costs.Add(sum);

    /// <summary>Returns the cases that a measure without "in" can mean. It is empty if there is no choice.</summary>
    public List<string> ListChoices(int measure)
    {
        var choices = ListFreeTerms(measure).SelectMany(term => ListCases(all[term])).Distinct().Order().ToList();
        return choices.Count > 1 ? choices.ConvertAll(index => Cases[index].Name) : [];
    }

    /// <summary>Returns the index of a measure in one case, or null after reporting an error.</summary>
    /// <param name="at">The location of errors.</param>
    /// <param name="measure">The index of the measure under its own name.</param>
    /// <param name="subject">The measure as it is written, with any statistic.</param>
    /// <param name="name">The name of the case, which may be null only if there is no choice.</param>
    public int? Select(SpecScalar at, int measure, string subject, string? name)
    {
        if (name is null)
        {
            return ListChoices(measure) is [var first, ..]
                ? Reject(at, "SEVERAL", $"{subject} has a value in each case; name one, as in '{subject} in {first}'")
                : measure;
        }

        var names = Cases.Select(known => known.Name).Where(known => known.Length > 0).ToList();
        if (!names.Contains(name))
        {
            var remedy = names.Count == 0
                ? $"declare it under 'scenario.{NamedCaseBinder.Key}'"
                : $"write one of {string.Join(", ", names)}";
            return Reject(at, "UNKNOWN_REF", $"there is no case {Diagnostic.Quote(name)}; {remedy}");
        }

        return ListFreeTerms(measure).Any()
            ? GetInCase(at, measure, names.IndexOf(name))
            : Reject(at, "NO_EFFECT", $"{subject} has one value for all cases; remove 'in {name}'");
    }

    private int? GetInCase(SpecScalar at, int measure, int index)
    {
        int Move(int term) =>
            IsFree(term) && all[term].Case != index ? all.IndexOf(Rename(all[term], index).Name) : term;
        if (all[measure] is not { IsSum: true } sum)
        {
            return Move(measure);
        }

        var moved = Rename(sum, index) with { Terms = [.. sum.Terms.Select(Move)] };
        var variants = Enumerable.Range(0, Cases.Count).Select(other => all.IndexOf(Rename(sum, other).Name));
        var existing = variants.Where(variant => variant >= 0).Prepend(measure);
        if (existing.FirstOrDefault(other => all[other].Terms.SequenceEqual(moved.Terms), -1) is >= 0 and var known)
        {
            return known;
        }

        if (all.FindWithColumnOf(moved.Name) is { } colliding)
        {
            return Reject(at, "DUPLICATE_NAME",
                $"{colliding.Name} and {moved.Name} would have the same column name in the results; rename one");
        }

        all.Add(moved);
        return all.Count - 1;
    }

    /// <summary>Returns the simulated terms of a measure that are not yet tied to a case.</summary>
    private IEnumerable<int> ListFreeTerms(int measure) =>
        _costs.Contains(measure) || !IsFree(measure) ? [] : all[measure].GetMeasuredTerms(measure).Where(IsFree);

    private bool IsFree(int measure) => all[measure].Name == all[measure].BaseName;

    private IEnumerable<int> ListCases(MeasureSpec measure) =>
        Enumerable.Range(0, Cases.Count).Where(index => Cases[index].Includes(system.Instances[measure.Instance].Name));

    private MeasureSpec Rename(MeasureSpec measure, int index) => measure with
    {
        Name = measure.Name + NamedCase.Separator + Cases[index].Name, BaseName = measure.Name, Case = index,
    };

    private int? Reject(SpecScalar at, string code, string message)
    {
        problems.Add(at, code, message);
        return null;
    }
}
