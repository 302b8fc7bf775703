using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Cases;

/// <summary>A runner that keeps the values of continued cases, and simulates only the paths that they lack.</summary>
/// <remarks>
/// A path depends only on its number, so the estimates are those of a simulation from path 0. A case that is too large
/// to keep is simulated from path 0. This class is not thread-safe.
/// </remarks>
/// <param name="campaign">The campaign of <paramref name="inner"/>.</param>
/// <param name="inner">The executor of the simulations.</param>
public sealed class AppendingRunner(Campaign campaign, ICaseRunner inner) : ICaseRunner
{
    /// <summary>The number of values that are kept, and also that one batch may hold (32 MiB).</summary>
    private const long MaxValues = 1 << 22;

    /// <summary>The values of each case by measure, least recently used first. A missing measure is null.</summary>
    private readonly OrderedDictionary<string, StressCasePaths> _kept = [];

    /// <inheritdoc/>
    public int Workers => inner.Workers;

    /// <inheritdoc/>
    public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests)
    {
        var room = MaxValues;
        var cases = new List<AppendedCase?>();
        foreach (var request in requests)
        {
            var columns = request.ContinuedCell is null ? 0 : request.GetValueColumns(campaign).Length;
            var size = (long)columns * request.Paths;
            var isAppended = size > 0 && size <= room;
            room -= isAppended ? size : 0;
            cases.Add(isAppended ? Begin(request) : null);
        }

        CaseRequest[] batch = [.. requests.Zip(cases).SelectMany(pair => pair.Second?.Missing ?? [pair.First])];
        var simulated = new Queue<CellResult>(batch.Length == 0 ? [] : inner.Run(batch));
        return cases.ConvertAll(appended => appended is null
            ? simulated.Dequeue()
            : Complete(appended, [.. appended.Missing.Select(_ => simulated.Dequeue())]));
    }

    /// <inheritdoc/>
    public void BeginStep(string name) => inner.BeginStep(name);

    /// <summary>Returns a key that covers only the fields that affect the value of a path.</summary>
    private static string GetKey(CaseRequest request) =>
        (request.ForValues(0, 0) with { MeasuresOnlyCriteria = false }).ToJson();

    private AppendedCase Begin(CaseRequest request)
    {
        var columns = request.GetValueColumns(campaign);
        bool HasColumns(StressCasePaths paths) => Array.TrueForAll(columns, m => paths.Values[m] is not null);
        var known = FindKnown(request).FirstOrDefault(HasColumns);
        var first = known?.Count ?? 0;
        CaseRequest[] missing = first < request.Paths ? [request.ForValues(first, request.Paths)] : [];
        return new AppendedCase(request, columns, known, missing);
    }

    private IEnumerable<StressCasePaths> FindKnown(CaseRequest request)
    {
        var key = GetKey(request);
        if (_kept.TryGetValue(key, out var kept))
        {
            yield return kept;
        }

        var isSweptCase = key == GetKey(new CaseRequest(request.Settings, request.Paths));
        var swept = isSweptCase ? inner.ReadSweptPaths(request.ContinuedCell!.Value) : [];
        foreach (var paths in swept.Where(paths => paths.Settings.AsSpan().SequenceEqual(request.Settings)))
        {
            yield return paths;
        }
    }

    private CellResult Complete(AppendedCase appended, CellResult[] parts)
    {
        if (Array.Find(parts, part => part.Error is not null) is { } failed)
        {
            // The fault that is found first depends on the paths of a block, but must not depend on what was kept.
            return appended.Known is null ? failed : inner.Run([appended.Request])[0];
        }

        var request = appended.Request;
        var values = new double[]?[campaign.Measures.Count];
        foreach (var (column, measure) in appended.Columns.Index())
        {
            var known = appended.Known?.Values[measure] ?? [];
            values[measure] = [.. known, .. parts.SelectMany(part => part.PathValues[column])];
        }

        Keep(GetKey(request), new StressCasePaths(request.Settings, values));
        var first = request.ValuesFrom ?? 0;
        double[][] columns = [.. appended.Columns.Select(measure => values[measure]![first..request.Paths])];
        return request.ValuesFrom is null
            ? CaseSimulator.Evaluate(campaign, request, columns)
            : new CellResult(Cell: 0, [], Error: null) { PathValues = columns };
    }

    private void Keep(string key, StressCasePaths paths)
    {
        _kept.Remove(key);
        _kept.Add(key, paths);
        while (_kept.Values.Sum(kept => kept.Values.Sum(column => (long)(column?.Length ?? 0))) > MaxValues)
        {
            _kept.RemoveAt(0);
        }
    }

    /// <param name="Request">The request of the whole case.</param>
    /// <param name="Columns">The indices of the measures that it needs.</param>
    /// <param name="Known">The values of its first paths, or null.</param>
    /// <param name="Missing">The request of the other paths, if there are any.</param>
    private sealed record AppendedCase(
        CaseRequest Request, int[] Columns, StressCasePaths? Known, CaseRequest[] Missing);
}
