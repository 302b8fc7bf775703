using System.Numerics;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The binder of correlations between markets: a list of {between: [a, b], correlation: 0.8}.</summary>
/// <remarks>An entry with more than two markets applies to each of their pairs that has no entry of its own.</remarks>
internal sealed class CorrelationBinder(KeyReader keys)
{
    /// <summary>The prefix of a key under <c>uncertainties</c> that names a pair of markets.</summary>
    public const string Prefix = "correlation.";

    /// <summary>Maximum number of uncertain correlations. Each one doubles the number of matrices to check.</summary>
    private const int MaxUncertainCorrelations = 10;

    /// <summary>The largest product of the matrices to check and the cube of their size.</summary>
    private const int MaxMatrixWork = 1 << 26;

    /// <summary>The most markets that may have correlations. The work is cubic in their number.</summary>
    private const int MaxCorrelatedMarkets = 256;

    /// <summary>The unit and range of a correlation.</summary>
    public static ParameterInfo Parameter { get; } =
        new("correlation", Number.Info, Low: -1, High: 1, IsInteger: false, Choices: null, Default: 0, Property: null!);

    public IReadOnlyList<CorrelationSpec> Read(SpecList? list, IReadOnlyList<InstanceSpec> instances)
    {
        var markets = GetMarketNames(instances).ToHashSet();
        var maps = (list?.Items ?? []).Select(item => keys.As<SpecMap>(item, "an entry of correlations", "a map"));
        Entry[] entries = [.. maps.OfType<SpecMap>().Select(map => Read(map, markets)).OfType<Entry>()];
        var correlated = entries.SelectMany(entry => entry.Markets).Distinct().Count();
        if (correlated > MaxCorrelatedMarkets)
        {
            keys.Problems.Add(list!, "SPEC_SIZE", $"{correlated} markets have correlations, but the maximum is "
                + $"{MaxCorrelatedMarkets}; let similar assets follow one market");
            return [];
        }

        var ofPairs = ListPairs(entries.Where(entry => entry.Markets.Length == 2));
        var ofLists = ListPairs(entries.Where(entry => entry.Markets.Length > 2));
        List<CorrelationSpec> correlations = [.. ofPairs.UnionBy(ofLists, GetKey)];
        if (correlations.Count > 0 && !keys.Problems.HasErrors)
        {
            CheckMatrix(list!, correlations, instances);
        }

        return correlations;
    }

    /// <summary>Reads the levels of an uncertain correlation, as in <c>correlation.eth.btc: [0.4, 0.95]</c>.</summary>
    /// <param name="map">The <c>uncertainties</c> section.</param>
    /// <param name="entry">The entry to read.</param>
    /// <param name="declared">The scenario's correlations, which must include the pair.</param>
    /// <param name="values">The reader of levels.</param>
    public Axis? ReadAxis(
        SpecMap map, SpecEntry entry, IReadOnlyList<CorrelationSpec> declared, ValueReader values)
    {
        var names = entry.Key.Split('.')[1..];
        var pair = declared.ToList()
            .FindIndex(c => names.Length == 2 && names.Contains(c.First) && names.Contains(c.Second));
        if (pair < 0)
        {
            keys.Problems.Add(map.File, entry.Line, entry.Column, "UNKNOWN_REF",
                $"the scenario does not declare {Diagnostic.Quote(entry.Key)}; write correlation.FIRST.SECOND "
                + "for a pair listed under correlations, and add the pair there with correlation 0 if necessary");
            return null;
        }

        if (keys.As<SpecList>(entry.Value, entry.Key, "a list of levels") is not { } list)
        {
            return null;
        }

        double[] levels = [.. list.Items.Select(i => values.Read(i, Parameter)).OfType<double>().Distinct()];
        return levels.Length == 0 ? null : new Axis
        {
            Name = entry.Key, Target = AxisTarget.Correlation, Owner = Prefix[..^1], Parameter = pair,
            Levels = levels.Length, ListedLevels = levels, LevelLabels = [.. levels.Select(QuantityFormat.Number)],
            Unit = Number.Info,
        };
    }

    /// <summary>Checks that every combination of uncertain correlations is positive semidefinite.</summary>
    /// <remarks>
    /// Positive semidefinite matrices form a convex set, so it is enough to check all combinations of the lowest and
    /// highest values.
    /// </remarks>
    public void CheckStressCases(SpecMap at, IReadOnlyList<Axis> axes, BoundScenario system)
    {
        Axis[] uncertain = [.. axes.Where(a => a.Target == AxisTarget.Correlation)];
        var markets = ListMarkets(system.Correlations).Count();
        var affordable = BitOperations.Log2((uint)(MaxMatrixWork / Math.Max(1L, (long)markets * markets * markets)));
        var maxUncertain = Math.Min(MaxUncertainCorrelations, affordable);
        if (uncertain.Length > maxUncertain)
        {
            keys.Problems.Add(at, "GRID_SIZE",
                $"{uncertain.Length} correlations are uncertain, but the maximum is {maxUncertain} "
                + $"with {markets} correlated markets; remove some");
            return;
        }

        var corners = uncertain.Length > 0 ? 1 << uncertain.Length : 0;
        for (var corner = 0; corner < corners && !keys.Problems.HasErrors; corner++)
        {
            var pairs = system.Correlations.ToList();
            foreach (var (number, axis) in uncertain.Index())
            {
                var (low, high) = axis.Bounds;
                var baseValue = pairs[axis.Parameter].Value;
                pairs[axis.Parameter] = pairs[axis.Parameter] with
                {
                    Value = (corner >> number & 1) == 0 ? Math.Min(low, baseValue) : Math.Max(high, baseValue),
                };
            }

            CheckMatrix(at, pairs, system.Instances);
        }
    }

    private static List<string> GetMarketNames(IReadOnlyList<InstanceSpec> instances) =>
        [.. instances.Where(i => i.Kind.Ports.Any(p => p.Kind == LaneKind.Factor)).Select(i => i.Name)];

    private static IEnumerable<string> ListMarkets(IEnumerable<CorrelationSpec> pairs) =>
        pairs.SelectMany(pair => new[] { pair.First, pair.Second }).Distinct();

    private static (string, string) GetKey(CorrelationSpec pair) =>
        string.CompareOrdinal(pair.First, pair.Second) < 0 ? (pair.First, pair.Second) : (pair.Second, pair.First);

    private Entry? Read(SpecMap map, HashSet<string> markets)
    {
        keys.CheckKnown(map, ["between", "correlation"]);
        var names = keys.Required(map, "between") is { } node
            ? keys.As<SpecList>(node, "between", "a list of names")
            : null;
        var value = keys.Text(map, "correlation");
        if (names is null || value is null
            || !NumberText.ParseReal("correlation", value.Text).TryGet(value, keys.Problems, out var number))
        {
            return null;
        }

        if (number is < -1 or > 1)
        {
            keys.Problems.Add(value, "RANGE", $"correlation is {value.Text}; it must be between -1 and 1");
            return null;
        }

        var nameNodes = names.Items.OfType<SpecScalar>().ToList();
        foreach (var name in nameNodes.Where(n => !markets.Contains(n.Text)))
        {
            WiringChecks.ReportUnknownName(keys.Problems, name, "market", markets);
        }

        string[] distinct = [.. nameNodes.Select(name => name.Text).Distinct()];
        if (distinct.Length < 2 || distinct.Length < names.Items.Count)
        {
            keys.Problems.Add(names, "SHAPE", "between takes the names of two or more different markets");
            return null;
        }

        return new Entry(map, distinct, number);
    }

    /// <summary>Returns all pairs of some entries. An entry is read only up to the first pair that it repeats.
    /// </summary>
    private List<CorrelationSpec> ListPairs(IEnumerable<Entry> entries)
    {
        var pairs = new List<CorrelationSpec>();
        var known = new HashSet<(string, string)>();
        foreach (var entry in entries)
        {
            foreach (var pair in entry.Pairs)
            {
                if (!known.Add(GetKey(pair)))
                {
                    keys.Problems.Add(
                        entry.Location, "DUPLICATE",
                        $"{pair.First} and {pair.Second} already have a correlation; remove one of the two entries");
                    break;
                }

                pairs.Add(pair);
            }
        }

        return pairs;
    }

    private void CheckMatrix(SpecNode at, List<CorrelationSpec> pairs, IReadOnlyList<InstanceSpec> instances)
    {
        List<string> markets = [.. GetMarketNames(instances).Intersect(ListMarkets(pairs))];
        var matrix = Correlation.BuildMatrix(markets, pairs);
        if (CorrelationMatrix.CholeskyFactor(matrix) is null)
        {
            keys.Problems.Add(at, "NOT_PSD", Correlation.DescribeInvalidMatrix(markets, matrix));
        }
    }

    private sealed record Entry(SpecMap Location, string[] Markets, double Value)
    {
        public IEnumerable<CorrelationSpec> Pairs =>
            from first in Markets.Index()
            from second in Markets.Skip(first.Index + 1)
            select new CorrelationSpec(first.Item, second, Value);
    }
}
