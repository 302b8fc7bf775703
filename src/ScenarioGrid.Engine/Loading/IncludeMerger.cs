using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The merge of two campaign trees. Every node and key keeps the location that it has in its file.</summary>
/// <remarks>Maps are merged key by key, and correlations by their markets. Other values are never combined.</remarks>
/// <param name="problems">The collector of errors and warnings.</param>
/// <param name="firstTakesPrecedence">
/// True if the first tree includes the second, so that its values replace those of the second with a warning. False if
/// one file includes both, so that different values are an error.
/// </param>
internal sealed class IncludeMerger(DiagnosticBag problems, bool firstTakesPrecedence)
{
    private const string CorrelationsPath = "scenario.correlations";

    /// <summary>
    /// Returns the first tree without its key <c>include</c>, and with the scenario and assumptions of the second.
    /// </summary>
    public SpecMap Merge(SpecMap first, SpecMap second)
    {
        var merged = first.CopyUnder(null, "");
        var own = first.Entries.Where(entry => entry.Key != IncludedFiles.Key);
        var included = second.Entries.Where(entry => entry.Key is "scenario" or AssumptionBinder.Key);
        AppendEntries(merged, own, second, included);
        return merged;
    }

    /// <summary>Returns the entries of both maps.</summary>
    public SpecMap MergeAll(SpecMap first, SpecMap second)
    {
        var merged = first.CopyUnder(null, first.Path);
        AppendEntries(merged, first.Entries, second, second.Entries);
        return merged;
    }

    /// <summary>Returns the text of a value.</summary>
    public static string Format(SpecNode value) =>
        value is SpecScalar scalar ? scalar.Text : CampaignOverrides.FormatValue(value).Trim();

    private static SpecNode Copy(SpecNode node, SpecNode parent, string segment)
    {
        var copy = node.CopyUnder(parent, segment);
        foreach (var entry in (node as SpecMap)?.Entries ?? [])
        {
            ((SpecMap)copy).Append(entry with { Value = Copy(entry.Value, copy, entry.Key) });
        }

        foreach (var item in (node as SpecList)?.Items ?? [])
        {
            AppendItem((SpecList)copy, item);
        }

        return copy;
    }

    private static void AppendItem(SpecList list, SpecNode item) =>
        list.Append(Copy(item, list, SpecList.Segment(list.Items.Count)));

    /// <summary>Returns the markets of a correlation in ordinal order, or null if the entry is malformed.</summary>
    private static string? GetMarkets(SpecNode item) =>
        item is SpecMap map && map.TryGet("between", out var node)
        && node is SpecList { Items: [_, _, ..] names } && names.All(name => name is SpecScalar)
            ? string.Join(" and ", names.Select(Format).Order(StringComparer.Ordinal))
            : null;

    private void AppendEntries(
        SpecMap merged, IEnumerable<SpecEntry> first, SpecMap second, IEnumerable<SpecEntry> secondEntries)
    {
        var others = secondEntries.ToDictionary(entry => entry.Key, StringComparer.Ordinal);
        foreach (var entry in first)
        {
            var value = others.TryGetValue(entry.Key, out var other)
                ? MergeValues(entry.Value, other.Value, merged, entry.Key)
                : Copy(entry.Value, merged, entry.Key);
            merged.Append(entry with { Value = value });
        }

        foreach (var entry in second.Entries.Where(e => others.ContainsKey(e.Key) && !merged.TryGet(e.Key, out _)))
        {
            merged.Append(entry with { File = second.GetFile(entry), Value = Copy(entry.Value, merged, entry.Key) });
        }
    }

    private SpecNode MergeValues(SpecNode first, SpecNode second, SpecMap parent, string key)
    {
        if (first is SpecMap firstMap && second is SpecMap secondMap)
        {
            var merged = firstMap.CopyUnder(parent, key);
            AppendEntries(merged, firstMap.Entries, secondMap, secondMap.Entries);
            return merged;
        }

        var copy = Copy(first, parent, key);
        if (copy is SpecList { Path: CorrelationsPath } correlations && second is SpecList added)
        {
            AppendCorrelations(correlations, added);
        }
        else
        {
            var name = copy.Path.Replace("scenario.instances.", "", StringComparison.Ordinal);
            ReportDifference(name, first, second, isKind: key == "kind" && name.AsSpan().Count('.') == 1);
        }

        return copy;
    }

    private void AppendCorrelations(SpecList merged, SpecList added)
    {
        var declared = merged.Items.Where(item => GetMarkets(item) is not null).ToLookup(GetMarkets);
        foreach (var item in added.Items)
        {
            // A malformed entry is kept, so that the binder reports it.
            var markets = GetMarkets(item);
            if (declared[markets].FirstOrDefault() is SpecMap own && own.TryGet("correlation", out var value)
                && item is SpecMap { Entries.Count: 2 } other && other.TryGet("correlation", out var otherValue))
            {
                ReportDifference($"the correlation of {markets}", value, otherValue, isKind: false);
            }
            else
            {
                AppendItem(merged, item);
            }
        }
    }

    /// <summary>Reports two values of one setting, unless they are equal.</summary>
    public void ReportDifference(string name, SpecNode first, SpecNode second, bool isKind)
    {
        if (Format(first) == Format(second))
        {
            return;
        }

        var difference = $"{name} is {Diagnostic.Quote(Format(first))} here, but {Diagnostic.Quote(Format(second))} in "
            + $"{second.File}:{second.Line}";
        if (isKind)
        {
            problems.Add(first, "INCLUDE_KIND",
                $"{difference}; parameters do not carry over between kinds, so remove one of the two declarations");
        }
        else if (firstTakesPrecedence)
        {
            problems.Warn(first, "INCLUDE_OVERRIDE",
                $"{difference}; the value here is used, so remove it if the included one should apply");
        }
        else
        {
            problems.Add(first, "INCLUDE_CONFLICT",
                $"{difference}; included files have no order of precedence, so remove one of the two values");
        }
    }
}
