using System.Text.RegularExpressions;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The binder of the cost breakdown and other sums of measures and priced parameters.</summary>
/// <param name="system">The bound scenario.</param>
/// <param name="keys">The reader of keys.</param>
/// <param name="values">The reader of prices.</param>
/// <param name="horizon">The length of a path in seconds. A price per unit of time accrues over this period.</param>
/// <param name="all">All measures. Sums are appended to this list.</param>
/// <param name="cases">The measures of the named cases.</param>
/// <param name="find">Returns the index of a measure by name, or null after reporting an error.</param>
internal sealed partial class SumBinder(
    BoundScenario system, KeyReader keys, ValueReader values, double horizon, MeasureList all,
    CaseMeasures cases, Func<SpecScalar, string, string, int?> find)
{
    /// <summary>Name of the measure that totals the cost breakdown.</summary>
    internal const string Total = "totalCost";

    /// <summary>Names of the columns of the paths table that are not measures.</summary>
    private static readonly string[] ReservedColumns = ["cell", "path", "settings"];

    private readonly HashSet<string> _invalidNames = new(StringComparer.Ordinal);

    /// <summary>True while costs are read. Their terms name their cases, and other sums exist in every case.</summary>
    private bool _readsCosts;

    private long _copiedTerms;

    /// <summary>Names of sums that have errors. References to them are not reported again.</summary>
    public IReadOnlySet<string> InvalidNames => _invalidNames;

    /// <summary>Reads sums of measures: <c>loss: vaults.badDebt + bridge.stolen</c>.</summary>
    public void Read(SpecMap? map)
    {
        foreach (var entry in map?.Entries ?? [])
        {
            var errorsBefore = keys.Problems.Count;
            if (keys.ValidateName(map!.File, entry.Line, entry.Column, entry.Key)
                && keys.As<SpecScalar>(entry.Value, entry.Key, "a sum like 'a.badDebt + b.stolen'") is { } sum)
            {
                AddSum(entry, sum);
            }

            if (keys.Problems.Count > errorsBefore)
            {
                _invalidNames.Add(entry.Key);
            }
        }
    }

    /// <summary>Reads the cost breakdown, which has one sum in USD per cause, and appends the total.</summary>
    /// <returns>The measure indices of the causes.</returns>
    public IReadOnlyList<int> ReadCosts(SpecMap? map)
    {
        var errorsBefore = keys.Problems.Count;
        if (map is not null && map.TryGetEntry(Total, out var reserved))
        {
            keys.Problems.Add(map.File, reserved.Line, reserved.Column, "DUPLICATE_NAME",
                $"{Diagnostic.Quote(Total)} is reserved for the total of all entries; rename this entry");
        }

        if (map is { Entries.Count: > 0 } && all.FindWithColumnOf(Total) is not null)
        {
            keys.Problems.Add(map, "DUPLICATE_NAME",
                $"{Diagnostic.Quote(Total)} is reserved for the total of the costs; rename the sum under 'measures'");
        }

        _readsCosts = true;
        Read(map);
        if (map is null || keys.Problems.Count > errorsBefore || map.Entries.Any(e => _invalidNames.Contains(e.Key)))
        {
            _invalidNames.Add(Total);
            return [];
        }

        int[] causes = [.. map.Entries.Select(e => all.IndexOf(e.Key))];
        foreach (var cause in causes.Where(c => !all[c].Port.Unit.IsCompatibleWith(Usd.Info)))
        {
            keys.Problems.Add(map, "UNIT", $"{all[cause].Name} is {all[cause].Port.Unit.Name}; costs must be in USD");
        }

        if (causes.Length > 0)
        {
            Term[] costs = [.. causes.Select(cause => Scale(all[cause].Name, all[cause], factor: 1))];
            Add(CreateSum(Total, all[causes[0]].Port, "total cost", costs));
        }

        return causes;
    }

    /// <summary>Matches a plus sign that is not the end of a name such as USD+ or USD0++.</summary>
    [GeneratedRegex(@"(?<=\s)\+|(?<!\+)\+(?=\s*[\w$]|[-.]\d|\s*\*[.-])")]
    private static partial Regex Plus();

    private void AddSum(SpecEntry entry, SpecScalar sum)
    {
        Term?[] read = [.. Plus().Split(sum.Text).SelectMany(part => ReadDifference(sum, part))];
        if (read.Contains(null))
        {
            // A term of an invalid instance has no error of its own.
            _invalidNames.Add(entry.Key);
            return;
        }

        Term[] terms = [.. read.OfType<Term>()];
        var measures = terms.SelectMany(t => t.Measures).Select(m => all[m.Measure]);
        if (system.Locations.ContainsKey(entry.Key)
            || ReservedColumns.Contains(entry.Key, StringComparer.OrdinalIgnoreCase)
            || all.FindWithColumnOf(entry.Key) is not null)
        {
            keys.Problems.Add(sum.File, entry.Line, entry.Column, "DUPLICATE_NAME",
                $"{Diagnostic.Quote(entry.Key)} is already the name of an instance, a measure or a result column");
        }
        else if (terms.All(t => t.Measures.Length + t.Priced.Length + t.Figures.Length == 0))
        {
            keys.Problems.Add(sum, "EXPRESSION", "this sum is constant; add a measure or a parameter to it");
        }
        else if (measures.FirstOrDefault(m => m.Port.CanBeUndefined) is { } partial)
        {
            keys.Problems.Add(sum, "NO_DATA",
                $"{partial.Name} is undefined on paths where its event does not occur, so it cannot be part of a sum");
        }
        else if (terms.FirstOrDefault(t => !t.Unit.IsCompatibleWith(terms[0].Unit)) is { } other)
        {
            keys.Problems.Add(sum, "UNIT",
                $"{terms[0].Name} is {terms[0].Unit.Name}, but {other.Name} is {other.Unit.Name}");
        }
        else
        {
            var first = all[terms.SelectMany(t => t.Measures).Select(m => m.Measure).FirstOrDefault()];
            var label = DisplayNames.FromIdentifier(entry.Key.Replace('-', ' '));
            Add(CreateSum(entry.Key, first.Port with { Unit = terms[0].Unit }, label, terms));
        }
    }

    private void Add(MeasureSpec sum)
    {
        all.Add(sum);
        if (_readsCosts)
        {
            cases.MarkAsCost(all.Count - 1);
        }
    }

    private MeasureSpec CreateSum(string name, PortInfo port, string label, Term[] parts)
    {
        var terms = parts.SelectMany(part => part.Measures).ToArray();
        var priced = parts.SelectMany(part => part.Priced).ToArray();
        var figures = parts.SelectMany(part => part.Figures).ToArray();
        var offset = parts.Sum(part => part.Offset);
        var isPositive = terms.All(t => t.Factor >= 0 && all[t.Measure].Port.Low >= 0) && priced.All(p => p.Price >= 0);
        var sumPort = port with
        {
            Name = name, DisplayName = label, IsEvent = false, Aggregation = Aggregation.Final,
            Low = isPositive && offset >= 0 && figures.Length == 0 ? 0 : double.NegativeInfinity,
            High = double.PositiveInfinity,
        };
        var owners = terms.Select(term => all[term.Measure].Instance)
            .Concat(priced.Select(parameter => parameter.Instance))
            .Concat(figures.Select(figure => all.Get(figure.Name).Instance));
        return new MeasureSpec(name, owners.First(), sumPort)
        {
            Terms = [.. terms.Select(t => t.Measure)], Factors = [.. terms.Select(t => t.Factor)],
            PricedParameters = priced, FigureTerms = figures, Offset = offset,
        };
    }

    /// <summary>Reads a term and those subtracted from it. Without spaces, a hyphen is part of a name.</summary>
    private IEnumerable<Term?> ReadDifference(SpecScalar at, string text) =>
        from part in text.Split(" - ").Index()
        from term in ReadTerms(at, part.Item.Trim())
        select part.Index == 0 ? term : term?.Negate();

    /// <summary>Reads a term, or one for each member of a group. The last is null after an error.</summary>
    private List<Term?> ReadTerms(SpecScalar at, string text)
    {
        var name = NamePattern.IsGroup(text) ? text : text.Split('*', 2)[^1].TrimStart();
        var price = text[..^name.Length];
        var terms = new List<Term?>();
        var members = system.Groups.Expand(at, name, system.AttackNames);
        foreach (var member in members.TakeWhile(_ => terms is not [.., null]))
        {
            terms.Add(ReadTerm(at, price + member));
        }

        return terms.Count == 0 ? [null] : terms;
    }

    /// <summary>
    /// Reads one term: an amount such as <c>-2M USD</c>, or a measure, a sum or a parameter.
    /// </summary>
    private Term? ReadTerm(SpecScalar at, string text)
    {
        var isAmount = text.EndsWith($" {Usd.Info.Symbol}", StringComparison.Ordinal) || text.Contains('$');
        if (text.Contains('*', StringComparison.Ordinal) || !isAmount)
        {
            return ReadNamedTerm(at, text);
        }

        var node = new SpecScalar(null, "", at.File, at.Line, at.Column, text, isPlain: true, textColumn: 0);
        return values.ReadQuantity(node, "an amount", Usd.Info, out _) is { } amount
            ? new Term(text, Usd.Info, [], [], amount)
            : null;
    }

    /// <summary>
    /// Reads a measure, a sum or a parameter. It may be multiplied by a price, as in <c>8 %/yr * fund.capital</c>.
    /// </summary>
    private Term? ReadNamedTerm(SpecScalar at, string text)
    {
        var factor = 1.0;
        var name = text;
        var isUsdPrice = false;
        if (text.Split('*', 2) is [var price, var priced])
        {
            price = price.Trim();
            name = priced.Trim();
            isUsdPrice = price.Contains(Usd.Info.Symbol, StringComparison.Ordinal) || price.Contains('$');
            var unit = (isUsdPrice, price.Contains('/', StringComparison.Ordinal)) switch
            {
                (true, true) => UsdPerSecond.Info,
                (true, false) => Usd.Info,
                (false, true) => PerYear.Info,
                _ => Fraction.Info,
            };
            var node = new SpecScalar(null, "", at.File, at.Line, at.Column, price, isPlain: true, textColumn: 0);
            if (values.ReadQuantity(node, "a price", unit, out _) is not { } value)
            {
                return null;
            }

            // A price per unit of time accrues over the whole horizon.
            factor = unit switch
            {
                _ when unit == UsdPerSecond.Info => value * horizon,
                _ when unit == PerYear.Info => value * (horizon / Tick.SecondsPerYear),
                _ => value,
            };
        }

        var dot = name.IndexOf('.', StringComparison.Ordinal);
        var owner = system.Instances.Index().FirstOrDefault(i => dot > 0 && i.Item.Name == name[..dot]);
        var setting = owner.Item?.Kind.IndexOf(name[(dot + 1)..]) ?? -1;
        if (setting >= 0 && all.IndexOf(name) < 0
            && owner.Item!.Kind.Parameters[setting].Unit is { } settingUnit)
        {
            return WithPriceUnit(new Term(name, settingUnit, [], [new PricedParameter(owner.Index, setting, factor)]));
        }

        if (FindInCase(at, name, text) is not { } measure)
        {
            return null;
        }

        if (all[measure] is not { IsSum: true } sum)
        {
            return WithPriceUnit(new Term(name, all[measure].Port.Unit, [(measure, factor)], []));
        }

        return CanCopy(at, sum) ? WithPriceUnit(Scale(name, sum, factor)) : null;

        Term? WithPriceUnit(Term term)
        {
            if (isUsdPrice && !term.Unit.AllowsNoSuffix)
            {
                keys.Problems.Add(at, "UNIT", $"{name} is {term.Unit.Name}, which cannot be priced in USD");
                return null;
            }

            return isUsdPrice ? term with { Unit = Usd.Info } : term;
        }
    }

    private bool CanCopy(SpecScalar at, MeasureSpec sum)
    {
        _copiedTerms += sum.Terms.Count + sum.PricedParameters.Count + sum.FigureTerms.Count;
        return CampaignSize.CheckCopiedTerms(at, _copiedTerms, keys.Problems);
    }

    private int? FindInCase(SpecScalar at, string name, string text)
    {
        var (subject, namedCase) = CaseMeasures.Split(name);
        if (namedCase is not null && !_readsCosts)
        {
            keys.Problems.Add(at, "EXPRESSION",
                $"a sum has a value in each case; move 'in {namedCase}' to the limit, objective or cost that uses it");
            return null;
        }

        var measure = find(at, subject, text);
        return _readsCosts && measure is { } found ? cases.Select(at, found, subject, namedCase) : measure;
    }

    private static Term Scale(string name, MeasureSpec sum, double factor)
    {
        var measures = sum.Terms.Zip(sum.Factors, (term, own) => (term, own * factor));
        var priced = sum.PricedParameters.Select(parameter => parameter with { Price = parameter.Price * factor });
        var figures = sum.FigureTerms.Select(figure => figure with { Factor = figure.Factor * factor });
        return new Term(name, sum.Port.Unit, [.. measures], [.. priced], sum.Offset * factor)
        {
            Figures = [.. figures],
        };
    }

    /// <summary>A term of a sum, expanded into directly measured values, priced parameters and figures.</summary>
    private sealed record Term(
        string Name, UnitInfo Unit, (int Measure, double Factor)[] Measures, PricedParameter[] Priced,
        double Offset = 0)
    {
        public FigureTerm[] Figures { get; init; } = [];

        public Term Negate() => this with
        {
            Measures = Array.ConvertAll(Measures, term => (term.Measure, -term.Factor)),
            Priced = Array.ConvertAll(Priced, term => term with { Price = -term.Price }),
            Figures = Array.ConvertAll(Figures, term => term with { Factor = -term.Factor }),
            Offset = -Offset,
        };
    }
}
