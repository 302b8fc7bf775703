using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>Reads sums of measures and of settings with a price, and the ledger, which is one of them.</summary>
/// <param name="system">What is measured.</param>
/// <param name="keys">Reads keys.</param>
/// <param name="values">Reads prices.</param>
/// <param name="horizon">Seconds of a path: what is paid over time is paid for the whole of it.</param>
/// <param name="all">Every measure; takes the sums.</param>
/// <param name="find">Finds a measure by its name, and says where there is none.</param>
internal sealed class SumBinder(
    BoundSystem system, KeyReader keys, ValueReader values, double horizon, List<MeasureSpec> all,
    Func<SpecScalar, string, string, int?> find)
{
    /// <summary>Name of the sum of a ledger.</summary>
    private const string Total = "ledger";

    /// <summary>Columns that a table of paths has besides its measures.</summary>
    private static readonly string[] OwnColumns = ["cell", "path", "settings"];

    private readonly HashSet<string> _broken = new(StringComparer.Ordinal);

    /// <summary>Names of sums that could not be read: what names them has been told already.</summary>
    public IReadOnlySet<string> Broken => _broken;

    /// <summary>Reads sums of measures: <c>loss: vaults.badDebt + bridge.stolen</c>.</summary>
    public void Read(SpecMap? map)
    {
        foreach (var entry in map?.Entries ?? [])
        {
            var sound = keys.Problems.Count;
            if (keys.IsName(map!.File, entry.Line, entry.Column, entry.Key)
                && keys.As<SpecScalar>(entry.Value, entry.Key, "a sum like 'a.badDebt + b.stolen'") is { } sum)
            {
                AddSum(entry, sum);
            }

            if (keys.Problems.Count > sound)
            {
                _broken.Add(entry.Key);
            }
        }
    }

    /// <summary>Reads what a path costs, by cause: sums in dollars, and at last the sum of them all.</summary>
    /// <returns>The measures of the causes.</returns>
    public IReadOnlyList<int> Ledger(SpecMap? map)
    {
        var (first, sound) = (all.Count, keys.Problems.Count);
        if (map is not null && map.TryGetEntry(Total, out var own))
        {
            keys.Problems.Add(map.File, own.Line, own.Column, "DUPLICATE_NAME",
                $"{Problem.Quote(Total)} is the sum of all entries; give this one another name");
        }

        Read(map);
        if (map is null || keys.Problems.Count > sound)
        {
            _broken.Add(Total);
            return [];
        }

        int[] causes = [.. map.Entries.Select(e => all.FindIndex(first, m => m.Name == e.Key))];
        foreach (var cause in causes.Where(c => !all[c].Port.Unit.Fits(Usd.Info)))
        {
            keys.Problems.Add(map, "UNIT", $"{all[cause].Name} is {all[cause].Port.Unit.Name}; a ledger adds money");
        }

        if (causes.Length > 0)
        {
            var each = causes.Select(c => all[c]).ToList();
            all.Add(Sum(Total, each[0].Port, "total cost", [.. each.SelectMany(m => m.Terms.Zip(m.Factors))],
                [.. each.SelectMany(m => m.Priced)]));
        }

        return causes;
    }

    private void AddSum(SpecEntry entry, SpecScalar sum)
    {
        Term?[] read = [.. sum.Text.Split('+').Select(t => ReadTerm(sum, t.Trim()))];
        if (read.Contains(null))
        {
            return;
        }

        Term[] terms = [.. read.OfType<Term>()];
        if (system.Places.ContainsKey(entry.Key) || OwnColumns.Contains(entry.Key, StringComparer.OrdinalIgnoreCase)
            || all.Any(m => PlainName.AreAlike(m.Name, entry.Key)))
        {
            keys.Problems.Add(sum.File, entry.Line, entry.Column, "DUPLICATE_NAME",
                $"{Problem.Quote(entry.Key)} is the name of an instance, another measure or a column of the results");
        }
        else if (terms.SelectMany(t => t.Measures).Select(m => all[m.Measure]).FirstOrDefault(m => m.Port.MayLackData)
            is { } partial)
        {
            keys.Problems.Add(sum, "NO_DATA",
                $"{partial.Name} has no value on paths where nothing happened, so it cannot be part of a sum");
        }
        else if (terms.FirstOrDefault(t => !t.Unit.Fits(terms[0].Unit)) is { } other)
        {
            keys.Problems.Add(sum, "UNIT",
                $"{terms[0].Name} is {terms[0].Unit.Name}, but {other.Name} is {other.Unit.Name}");
        }
        else
        {
            var first = all[terms.SelectMany(t => t.Measures).Select(m => m.Measure).FirstOrDefault()];
            all.Add(Sum(entry.Key, first.Port with { Unit = terms[0].Unit }, NameWords.Of(entry.Key.Replace('-', ' ')),
                [.. terms.SelectMany(t => t.Measures)], [.. terms.SelectMany(t => t.Priced)]));
        }
    }

    private MeasureSpec Sum(
        string name, PortInfo port, string words, (int Measure, double Factor)[] terms,
        (int Instance, int, double Price)[] priced)
    {
        var isPositive = terms.All(t => t.Factor >= 0 && all[t.Measure].Port.Low >= 0) && priced.All(p => p.Price >= 0);
        return new MeasureSpec(name, terms.Length > 0 ? all[terms[0].Measure].Instance : priced[0].Instance, port with
        {
            Name = name, Words = words, IsEvent = false, Over = Over.Final,
            Low = isPositive ? 0 : double.NegativeInfinity, High = double.PositiveInfinity,
        }) { Terms = [.. terms.Select(t => t.Measure)], Factors = [.. terms.Select(t => t.Factor)], Priced = priced };
    }

    /// <summary>A measure, another sum, or a price times one of them or a setting: "8 %/yr * fund.capital".</summary>
    private Term? ReadTerm(SpecScalar at, string text)
    {
        var (factor, name, money) = (1.0, text, false);
        if (text.Split('*', 2) is [var price, var priced])
        {
            (price, name) = (price.Trim(), priced.Trim());
            money = price.Contains(Usd.Info.Symbol, StringComparison.Ordinal);
            var unit = (money, price.Contains('/', StringComparison.Ordinal)) switch
            {
                (true, true) => UsdPerSecond.Info,
                (true, false) => Usd.Info,
                (false, true) => PerYear.Info,
                _ => Fraction.Info,
            };
            var node = new SpecScalar(null, "", at.File, at.Line, at.Column, price, true, 0);
            if (values.Quantity(node, "a price", unit, out _) is not { } value)
            {
                return null;
            }

            // What is paid over time is paid for the whole run.
            factor = value * (unit == UsdPerSecond.Info ? horizon
                : unit == PerYear.Info ? horizon / Tick.YearSeconds : 1);
        }

        var dot = name.LastIndexOf('.');
        var owner = system.Instances.Index().FirstOrDefault(i => dot > 0 && i.Item.Name == name[..dot]);
        var setting = owner.Item?.Kind.IndexOf(name[(dot + 1)..]) ?? -1;
        if (setting >= 0 && all.All(m => m.Name != name) && owner.Item!.Kind.Parameters[setting].Unit is { } of)
        {
            return Priced(new Term(name, of, [], [(owner.Index, setting, factor)]));
        }

        return find(at, name, text) is not { } measure ? null
            : all[measure] is { IsSum: true } sum ? Priced(new Term(name, sum.Port.Unit,
                [.. sum.Terms.Zip(sum.Factors, (t, f) => (t, f * factor))],
                [.. sum.Priced.Select(p => (p.Instance, p.Parameter, p.Price * factor))]))
            : Priced(new Term(name, all[measure].Port.Unit, [(measure, factor)], []));

        Term? Priced(Term term)
        {
            if (money && !term.Unit.Bare)
            {
                keys.Problems.Add(at, "UNIT", $"{name} is {term.Unit.Name}, which has no price in dollars");
                return null;
            }

            return money ? term with { Unit = Usd.Info } : term;
        }
    }

    /// <summary>A part of a sum, taken apart into measures that are no sums, and settings with a price.</summary>
    private sealed record Term(
        string Name, UnitInfo Unit, (int Measure, double Factor)[] Measures,
        (int Instance, int Parameter, double Price)[] Priced);
}
