using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Cases;

/// <summary>The evaluation of an expensive cell whose paths are simulated as cases, by any number of workers.</summary>
/// <remarks>
/// The <see cref="StressCaseSequence"/> is the same as in a <see cref="CellRunner"/>, and so is the result. The stress
/// cases that will probably follow join the batch of the current case.
/// </remarks>
public sealed class DividedCell
{
    /// <summary>The number of values that one batch may hold for the current case, and for the others (32 MiB).
    /// </summary>
    private const int MaxValues = 1 << 22;

    private readonly ScenarioPlan _plan;
    private readonly long _cell;
    private readonly ICaseRunner _runner;
    private readonly double[][] _values;
    private readonly StressCaseSequence _sequence;
    private bool _looksAhead;

    private DividedCell(ScenarioPlan plan, long cell, ICaseRunner runner, IPathSink? sink)
    {
        var campaign = plan.Campaign;
        _plan = plan;
        _cell = cell;
        _runner = runner;
        _values = [.. campaign.Measures.Select(_ => new double[campaign.Paths])];
        _sequence = new StressCaseSequence(plan, cell, _values, sink);
        var stressColumns = (long)campaign.StressCases.All.Count * plan.IsUsedByCriteria.Count(isUsed => isUsed);
        _looksAhead = stressColumns * campaign.Paths <= MaxValues;
    }

    /// <summary>Returns the result of a cell.</summary>
    /// <param name="plan">The campaign's plan.</param>
    /// <param name="cell">The cell number.</param>
    /// <param name="runner">The executor of the campaign's cases.</param>
    /// <param name="sink">Receives the values of the paths. May be null.</param>
    public static CellResult Run(ScenarioPlan plan, long cell, ICaseRunner runner, IPathSink? sink = null) =>
        new DividedCell(plan, cell, runner, sink).Run();

    private CellResult Run()
    {
        while (true)
        {
            var error = SimulateCurrentCase();
            if (error is not null && !_sequence.TryRestart())
            {
                return new CellResult(_cell, [], error);
            }

            if (error is null && !_sequence.Advance())
            {
                return _sequence.Complete();
            }
        }
    }

    /// <summary>Fills in the values that the current case lacks. Returns its error, or null.</summary>
    private string? SimulateCurrentCase()
    {
        const int BlockPaths = ScenarioPlan.DefaultBlockPaths;

        var pathsPerBatch = BlockPaths * Math.Max(1, MaxValues / BlockPaths / Math.Max(1, _values.Length));
        for (var first = _sequence.PathsDone; first < _sequence.Paths; first += pathsPerBatch)
        {
            var current = CreateRequest(_sequence.Settings, first, Math.Min(first + pathsPerBatch, _sequence.Paths));
            var result = Simulate(current);
            if (result.Error is { } error)
            {
                return error;
            }

            foreach (var (measure, values) in current.GetValueColumns(_plan.Campaign).Zip(result.PathValues))
            {
                values.CopyTo(_values[measure], first);
            }
        }

        return null;
    }

    /// <summary>Simulates a request of the current case, in one batch with the cases that may follow.</summary>
    private CellResult Simulate(CaseRequest current)
    {
        var ahead = _looksAhead ? ListLikelyRequests() : [];
        try
        {
            var results = _runner.Run([current, .. ahead]);
            foreach (var (request, result) in ahead.Zip(results.Skip(1)))
            {
                Keep(request, result);
            }

            return results[0];
        }
        catch (QuarantinedCaseException) when (ahead.Count > 0)
        {
            // The sequence may end before it reaches that case.
            _looksAhead = false;
            return Simulate(current);
        }
    }

    private List<CaseRequest> ListLikelyRequests()
    {
        var (cases, paths) = _sequence.GetLikelyCases();
        var requests = cases.Select(next => CreateRequest(next, _sequence.FindCached(next)?.Count ?? 0, paths));
        return [.. requests.Where(request => request.ValuesFrom < paths)];
    }

    /// <summary>Keeps the values of a later case. An error counts only when the sequence reaches that case.</summary>
    private void Keep(CaseRequest request, CellResult result)
    {
        if (result.Error is not null)
        {
            _looksAhead = false;
            return;
        }

        var known = _sequence.FindCached(request.Settings);
        var values = new double[]?[_values.Length];
        foreach (var (measure, added) in request.GetValueColumns(_plan.Campaign).Zip(result.PathValues))
        {
            values[measure] = [.. known?.Values[measure]?[..request.ValuesFrom!.Value] ?? [], .. added];
        }

        _sequence.AddCached(new StressCasePaths(request.Settings, values));
    }

    private CaseRequest CreateRequest(double[] settings, int first, int end) => new(settings, end)
    {
        ValuesFrom = first,
        MeasuresOnlyCriteria = settings.Length > _plan.Cells.Axes.Count,
        PrecedesPeaks = _cell == _plan.CheckedCell,
    };
}
