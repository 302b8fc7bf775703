using ScenarioGrid.Engine.Sharing;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Grains.Execution;

/// <inheritdoc cref="IRangeGrain"/>
/// <remarks>The grain keeps only a plan between ranges, so the loss of an owner leaves nothing to clean up.</remarks>
[GrainType("range")]
[CollectionAgeLimit(Minutes = 2)]
internal sealed class RangeGrain(PlanCache plans, SpareWorkers spare, LocalSilo silo)
    : Grain, IRangeGrain
{
    /// <summary>The number of values in one message, which is 2 MiB.</summary>
    internal const int PageLength = 1 << 18;

    private static readonly RangeResponse Rejected = new(IsAccepted: false, FirstPage: null);

    private PlanReference? _reference;
    private ScenarioPlan? _plan;
    private bool _fitsInMemory;
    private double[] _values = [];

    public async Task<RangeResponse> Simulate(RangeRequest request, CancellationToken cancellation)
    {
        if (request.Silo != silo.Name || silo.Workers == 0 || silo.IsDraining || silo.Fence.IsFenced
            || !(request.IsUrgent || spare.TryBeginForeignRange()))
        {
            DeactivateOnIdle();
            return Rejected;
        }

        try
        {
            // The grain's scheduler must stay free to process a cancellation.
            return await Task.Run(() => SimulateAsync(request, cancellation), cancellation);
        }
        finally
        {
            if (!request.IsUrgent)
            {
                spare.EndForeignRange();
            }
        }
    }

    public Task<double[]> ReadPage(int offset) => Task.FromResult(TakePage(offset));

    private async Task<RangeResponse> SimulateAsync(RangeRequest request, CancellationToken cancellation)
    {
        if (_reference != request.Plan)
        {
            _plan = await plans.GetAsync(request.Plan);
            _fitsInMemory = WorkerMemory.EstimateRange(_plan) <= silo.WorkerBytes;
            _reference = request.Plan;
        }

        if (!_fitsInMemory)
        {
            return Rejected;
        }

        var range = new BlockRange(request.Settings, request.CasePaths, request.First, request.End);
        var runner = new RangeRunner(_plan!, range, request.MayReplay ? RecordingStore.Shared : null);
        if (await spare.SimulateAsync(runner, request.IsUrgent, cancellation) is not { } columns)
        {
            return new RangeResponse(IsAccepted: true, FirstPage: null);
        }

        var paths = range.CountPaths(_plan!);
        _values = new double[columns.Length * paths];
        foreach (var (index, column) in columns.Index())
        {
            column.CopyTo(_values, index * paths);
        }

        return new RangeResponse(IsAccepted: true, TakePage(offset: 0));
    }

    private double[] TakePage(int offset)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(offset, _values.Length);
        var end = Math.Min(_values.Length, offset + PageLength);
        var page = _values[offset..end];
        _values = end == _values.Length ? [] : _values;
        return page;
    }
}
