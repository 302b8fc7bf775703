using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.MarketData;

namespace ScenarioGrid.Engine.Loading;

/// <summary>A table that replaces a file name in a campaign.</summary>
/// <param name="Path">The path of the replaced value in the campaign's tree.</param>
/// <param name="Table">The table.</param>
/// <param name="Origin">Lines that describe the file and what was changed while reading it.</param>
/// <param name="Files">The names of the files, as the campaign gives them.</param>
internal sealed record ImportedTable(
    string Path, Table Table, IReadOnlyList<string> Origin, IReadOnlyList<string> Files);

/// <summary>The import of the price files that a campaign names.</summary>
/// <remarks>The files of all markets of one kind are joined on their dates, because those markets select bars by
/// position.</remarks>
/// <param name="folders">The folders that the campaign may read.</param>
/// <param name="catalog">The component kinds.</param>
internal sealed class SeriesFiles(InputFolders folders, ComponentCatalog catalog)
{
    /// <summary>The values of the key <c>gaps</c>. The first is the default.</summary>
    public static readonly string[] GapChoices = ["refuse", "hold"];

    /// <summary>The values of the key <c>join</c>. The first is the default.</summary>
    public static readonly string[] JoinChoices = ["dates", "none"];

    private static readonly string[] Keys = ["file", "gaps", "join", .. PriceFileOptions.All.Select(o => o.Key)];

    private readonly Dictionary<(string Path, PriceFileOptions Options), PriceBars> _read = [];

    /// <summary>Reads, joins and encodes the price files.</summary>
    /// <param name="root">The campaign's tree.</param>
    /// <param name="problems">The collector of errors and warnings.</param>
    public IReadOnlyList<ImportedTable> Import(SpecMap root, DiagnosticBag problems)
    {
        if (!root.TryGet("scenario", out var scenario) || scenario is not SpecMap map
            || !map.TryGet("instances", out var node) || node is not SpecMap instances)
        {
            return [];
        }

        var files = instances.Entries.Select(entry => ReadFile(entry, problems)).OfType<MarketFile>().ToList();
        var groups = files.GroupBy(file => (file.Kind, Alone: file.IsJoined ? null : file.Market));
        return problems.HasErrors ? [] : [.. groups.SelectMany(group => Join([.. group], problems))];
    }

    private static List<ImportedTable> Join(MarketFile[] files, DiagnosticBag problems)
    {
        PriceJoin join;
        try
        {
            join = new PriceJoin([.. files.Select(file => file.Bars)]);
        }
        catch (PriceFileException e)
        {
            problems.Add(files[^1].Node, "SERIES_JOIN", $"{e.Message}, or write join: none for an unrelated series");
            return [];
        }

        foreach (var shift in join.FindTimeShifts())
        {
            ReportShift(files[shift.Early], files[shift.Late], shift.Message, problems);
        }

        return [.. files.Select((file, index) => Encode(file, join, index, problems)).OfType<ImportedTable>()];
    }

    /// <summary>
    /// Reports that the times of one file lag those of another. This is an error, unless the later file confirms the
    /// lag with <c>stamp: start</c>, which states that its times are the starts of its bars.
    /// </summary>
    /// <remarks>
    /// <c>stamp: end</c> moves a file's times back by one bar. A lag that remains with it is always an error.
    /// </remarks>
    private static void ReportShift(MarketFile early, MarketFile late, string message, DiagnosticBag problems)
    {
        if (early.Bars.IsStampedAtEnd || late.Bars.IsStampedAtEnd)
        {
            problems.Add(early.Bars.IsStampedAtEnd ? early.Node : late.Node, "SERIES_SHIFT", message);
        }
        else if (late.HasStamp)
        {
            problems.Warn(late.Node, "SERIES_SHIFT", message);
        }
        else
        {
            problems.Add(
                late.Node, "SERIES_SHIFT", $"{message}; if the lag is real, write stamp: start for {late.Bars.File}");
        }
    }

    private static ImportedTable? Encode(MarketFile file, PriceJoin join, int index, DiagnosticBag problems)
    {
        try
        {
            var bars = join.Files[index];
            var series = join.ToSeries(index, file.FillsGaps);
            var table = (file.IsJoined ? series : series with { Start = null }).Encode();

            var warnings = bars.Warnings.ToList();
            if (join.Warnings[index] is { } dropped)
            {
                warnings.Add(dropped);
            }

            if (bars.MissingBarCount > 0)
            {
                warnings.Add($"{bars.File}: the price is held over {bars.MissingBarCount} missing bars");
            }

            warnings.ForEach(warning => problems.Warn(file.Node, "SERIES", warning));
            var origin = $"{file.Market}: {series.Series.Count} bars of {bars.Step} s from "
                + $"{PriceBars.FormatTime(series.Start!.Value)} UTC, read from {bars.File}";
            var path = $"scenario.instances.{file.Market}.{ScenarioBinder.SeriesKey}";
            return new ImportedTable(path, table, [origin, .. warnings], [bars.File]);
        }
        catch (Exception e) when (e is PriceFileException or TableException)
        {
            problems.Add(file.Node, "SERIES", e.Message);
            return null;
        }
    }

    /// <summary>Reads the file that an instance names. Returns null if it names none or there is a problem.</summary>
    private MarketFile? ReadFile(SpecEntry entry, DiagnosticBag problems)
    {
        if (entry.Value is not SpecMap instance || !instance.TryGet("kind", out var kind) || kind is not SpecScalar name
            || catalog.Components.GetValueOrDefault(name.Text) is not { ReadsSeries: true }
            || !instance.TryGet(ScenarioBinder.SeriesKey, out var series))
        {
            return null;
        }

        var keys = new KeyReader(problems);
        var problemsBefore = problems.Count;
        var map = series as SpecMap;
        keys.CheckKnown(map, Keys);
        var options = ReadOptions(map, keys);
        var fillsGaps = ReadChoice(map, "gaps", GapChoices, keys) == "hold";
        var isJoined = ReadChoice(map, "join", JoinChoices, keys) == "dates";
        var file = map is null ? AsFileName(series) : keys.Text(map, "file");
        if (file is null || folders.Resolve(file, problems, mayBeMissing: map is null) is not { } path
            || problems.Count > problemsBefore)
        {
            return null;
        }

        if (map is null && !File.Exists(path))
        {
            // The name may be a misspelt built-in series, for which the binder has a suggestion.
            return null;
        }

        try
        {
            if (!_read.TryGetValue((path, options), out var bars))
            {
                bars = PriceFile.Read(path, options, file.Text);
                _read[(path, options)] = bars;
            }

            var hasStamp = options.IsStampedAtEnd is not null;
            return new MarketFile(entry.Key, name.Text, series, bars, fillsGaps, isJoined, hasStamp);
        }
        catch (PriceFileException e)
        {
            problems.Add(series, "SERIES", e.Message);
            return null;
        }
    }

    private static SpecScalar? AsFileName(SpecNode series) => series is SpecScalar { Text.Length: > 0 } scalar
        && Table.ParseReference(scalar.Text) is null && RecordedSeries.Find(scalar.Text) is null ? scalar : null;

    private static PriceFileOptions ReadOptions(SpecMap? map, KeyReader keys)
    {
        var options = new PriceFileOptions();
        foreach (var option in PriceFileOptions.All)
        {
            if (map?.TryGet(option.Key, out _) != true || keys.Text(map, option.Key) is not { } value)
            {
                continue;
            }

            try
            {
                options = options.With(option, value.Text);
            }
            catch (PriceFileException e)
            {
                keys.Problems.Add(value, "SERIES", e.Message);
            }
        }

        return options;
    }

    private static string ReadChoice(SpecMap? map, string key, string[] choices, KeyReader keys)
    {
        var value = (map is null ? null : keys.OptionalText(map, key)) ?? choices[0];
        if (!choices.Contains(value))
        {
            keys.Problems.Add(
                map!, "CHOICE", $"{key} is {Diagnostic.Quote(value)}; write {string.Join(" or ", choices)}");
        }

        return value;
    }

    private sealed record MarketFile(
        string Market, string Kind, SpecNode Node, PriceBars Bars, bool FillsGaps, bool IsJoined, bool HasStamp);
}
