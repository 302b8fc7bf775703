using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The binder of <c>series</c> values, which name a built-in series or refer to a table.</summary>
/// <param name="keys">The reader that collects problems.</param>
/// <param name="tables">The tables that accompany the campaign.</param>
internal sealed class SeriesBinder(KeyReader keys, TableSet tables)
{
    /// <summary>The maximum number of bars in all series of a campaign. A bar takes up to 24 bytes of memory.</summary>
    private const int MaxTotalBars = 12_000_000;

    private readonly Dictionary<string, SeriesTable> _decoded = new(StringComparer.Ordinal);
    private long _totalBars;

    /// <summary>Returns the series that a value names, or null after reporting a problem.</summary>
    public SeriesTable? Read(SpecNode node)
    {
        const string Shape = "a built-in series, or a price file if the campaign is started from the command line";
        if (keys.As<SpecScalar>(node, ScenarioBinder.SeriesKey, Shape) is not { } scalar)
        {
            return null;
        }

        if (RecordedSeries.Find(scalar.Text) is { } recorded)
        {
            return new SeriesTable(recorded, null);
        }

        if (Table.ParseReference(scalar.Text) is { } hash)
        {
            return Decode(scalar, hash);
        }

        var suggestion = Suggestion.Text(scalar.Text, RecordedSeries.Names);
        var hint = suggestion.Length > 0 ? suggestion : $" (known: {string.Join(", ", RecordedSeries.Names)})";
        keys.Problems.Add(scalar, "SERIES", $"{Diagnostic.Quote(scalar.Text)} is not a built-in series{hint}; a price "
            + "file must exist and is read only by commands such as scenariogrid run, submit and ui");
        return null;
    }

    /// <summary>Describes the table of an instance's series. Returns none for a built-in series.</summary>
    public static InputTable[] Describe(string name, SpecMap instance, SeriesTable? table)
    {
        if (table is not { Series: var series } || !instance.TryGet(ScenarioBinder.SeriesKey, out var node)
            || Table.ParseReference(((SpecScalar)node).Text) is not { } hash)
        {
            return [];
        }

        DataFigure[] figures =
        [
            new("bars", "bars", series.Count, Count.Info),
            new("barLength", "length of a bar", series.BarSeconds, Second.Info),
            new("duration", "length of the series", series.Count * series.BarSeconds, Second.Info),
        ];
        return [new InputTable($"{name}.{ScenarioBinder.SeriesKey}", hash, new DataSummary("price series", figures))];
    }

    /// <summary>Checks that markets which are meant to move together use the same bar at the same time.</summary>
    /// <param name="system">The instances.</param>
    /// <param name="axes">The settings that vary between configurations and stress cases.</param>
    /// <param name="problems">The collector of errors and warnings.</param>
    public static void CheckAlignment(BoundScenario system, Axis[] axes, DiagnosticBag problems)
    {
        foreach (var markets in system.Instances.Where(i => i.Kind.ReadsSeries).GroupBy(i => i.Kind.Name))
        {
            if (markets.FirstOrDefault(market => market.SeriesStart is not null) is not { } first)
            {
                continue;
            }

            foreach (var market in markets.Where(market => market.Name != first.Name))
            {
                CheckPair(first, market, system.Locations[market.Name], axes, problems);
            }
        }
    }

    private static void CheckPair(
        InstanceSpec first, InstanceSpec other, SpecMap place, Axis[] axes, DiagnosticBag problems)
    {
        if (other.SeriesStart is null)
        {
            var isDeliberate = place.TryGet(ScenarioBinder.SeriesKey, out var node) && node is SpecScalar scalar
                && Table.ParseReference(scalar.Text) is not null;
            if (!isDeliberate)
            {
                problems.Warn(place, "SERIES_JOIN", $"{other.Name} uses a built-in series, which cannot be joined "
                    + $"with the price file of {first.Name}, so their historical correlation is lost");
            }

            return;
        }

        if (GetTimeline(first) != GetTimeline(other))
        {
            problems.Add(place, "SERIES_JOIN", $"the tables of {first.Name} and {other.Name} cover different times; "
                + "name the price files of both, so that they are joined on their dates");
            return;
        }

        foreach (var (index, parameter) in first.Kind.Parameters.Index())
        {
            var selectsBars = parameter.Name is "block" or "match" or "begin" or "startAt";
            var isVaried = axes.Any(axis => axis.Target == AxisTarget.Instance && axis.Parameter == index
                && (axis.Owner == first.Name || axis.Owner == other.Name));
            if (selectsBars && (isVaried || first.Values[index] != other.Values[index]))
            {
                problems.Warn(place, "SERIES_JOIN", $"{first.Name} and {other.Name} use different dates wherever "
                    + $"their {parameter.Name} differs, which weakens their historical correlation");
            }
        }
    }

    private static BarTimeline GetTimeline(InstanceSpec market) =>
        new(market.SeriesStart, market.Series!.BarSeconds, market.Series.Count);

    private SeriesTable? Decode(SpecScalar at, string hash)
    {
        if (_decoded.TryGetValue(hash, out var known) || _totalBars > MaxTotalBars)
        {
            return known;
        }

        if (tables.Find(hash) is not { } table)
        {
            keys.Problems.Add(at, "TABLE_MISSING", $"table {hash} is not available; keep the folder "
                + $"'{TableSet.FolderName}' beside the campaign file, or name the price file instead");
            return null;
        }

        try
        {
            var decoded = SeriesTable.Decode(table);
            _totalBars += decoded.Series.Count;
            if (_totalBars > MaxTotalBars)
            {
                keys.Problems.Add(at, "SERIES",
                    $"the campaign's series exceed {MaxTotalBars} bars in total; use shorter periods or longer bars");
            }

            _decoded[hash] = decoded;
            return decoded;
        }
        catch (TableException e)
        {
            keys.Problems.Add(at, "SERIES", e.Message);
            return null;
        }
    }

    private readonly record struct BarTimeline(double? Start, double BarSeconds, int Bars);
}
