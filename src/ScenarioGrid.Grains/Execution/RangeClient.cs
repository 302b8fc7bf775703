using Orleans.Runtime.Placement;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Contracts;

namespace ScenarioGrid.Grains.Execution;

/// <summary>The caller of one <see cref="IRangeGrain"/> on a chosen silo. It sends one range at a time.</summary>
internal sealed class RangeClient(IGrainFactory grains, SiloAddress silo, PlanReference reference, ScenarioPlan plan)
{
    private readonly IRangeGrain _grain = grains.GetGrain<IRangeGrain>(Guid.NewGuid());

    /// <summary>True to make the range compete with the silo's other work for a thread.</summary>
    public bool IsUrgent { get; init; }

    /// <summary>Simulates a range on the silo.</summary>
    /// <param name="range">The blocks.</param>
    /// <param name="mayReplay">False to compute everything, without the silo's recordings.</param>
    /// <param name="stop">Cancels the call.</param>
    /// <returns>Whether the silo accepted the range, and the values unless it rejected it or found a fault.</returns>
    public async Task<(bool IsAccepted, double[][]? Values)> SimulateAsync(
        BlockRange range, bool mayReplay, CancellationToken stop)
    {
        RequestContext.Set(IPlacementDirector.PlacementHintKey, silo);
        var request = new RangeRequest(
            reference, silo.ToParsableString(), range.Settings, range.CasePaths, range.First, range.End, IsUrgent,
            mayReplay);
        var response = await _grain.Simulate(request, stop).WaitAsync(stop);
        if (response.FirstPage is not { } page)
        {
            return (response.IsAccepted, null);
        }

        var values = range.CreateValues(plan);
        var paths = range.CountPaths(plan);
        var pageStart = 0;
        for (var index = 0; index < values.Length * paths; index++)
        {
            if (index == pageStart + page.Length)
            {
                pageStart = index;
                page = await _grain.ReadPage(pageStart).WaitAsync(stop);
            }

            values[index / paths][index % paths] = page[index - pageStart];
        }

        return (true, values);
    }
}
