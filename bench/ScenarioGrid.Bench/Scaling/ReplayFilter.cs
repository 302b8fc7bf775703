using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Serialization.Invocation;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Coordination;
using ScenarioGrid.Grains.Execution;

namespace ScenarioGrid.Bench.Scaling;

/// <summary>Answers the calls of a silo's scenario grains from a tape. All other grains are real.</summary>
/// <param name="services">The silo's services. Many of them depend on the filters, so they are resolved late.</param>
internal sealed class ReplayFilter(IServiceProvider services) : IIncomingGrainCallFilter, IOutgoingGrainCallFilter
{
    private readonly ConcurrentDictionary<GrainId, ReplayedAssignment> _byWorker = [];
    private readonly ConcurrentDictionary<long, ReplayedAssignment> _byId = [];
    private readonly ConcurrentDictionary<GrainId, bool> _coordinated = [];
    private readonly ReplayLog _log = new();

    public Task Invoke(IIncomingGrainCallContext context)
    {
        if (context.Grain is CampaignGrain && _coordinated.TryAdd(context.TargetId, true))
        {
            _log.AddCoordinator();
        }

        return (context.Grain is ScenarioGrain ? context.MethodName : null) switch
        {
            nameof(IScenarioGrain.Begin) => BeginAsync(context),
            nameof(IScenarioGrain.Advance) => AdvanceAsync(context),
            _ => context.Invoke(),
        };
    }

    /// <summary>Reports the recorded duration of a missing task, so that a recording divides work as a replay does.
    /// </summary>
    public Task Invoke(IOutgoingGrainCallContext context)
    {
        if (context.MethodName == nameof(ICampaignGrain.Report)
            && context.Request.GetArgument(1) is TaskOutcome[] outcomes)
        {
            context.Request.SetArgument(1, Array.ConvertAll(outcomes, CorrectDuration));
        }

        return context.Invoke();
    }

    private TaskOutcome CorrectDuration(TaskOutcome outcome) =>
        _byId.GetValueOrDefault(outcome.Assignment) is { WasMissing: true } replayed
            ? outcome with { Seconds = replayed.SecondsPerTask }
            : outcome;

    private async Task BeginAsync(IIncomingGrainCallContext context)
    {
        var reference = (PlanReference)context.Request.GetArgument(0)!;
        var assignment = (Assignment)context.Request.GetArgument(1)!;
        var sweep = await services.GetRequiredService<PlanCache>().GetAsync(reference.Campaign, reference.ContentHash);
        var replayed = new ReplayedAssignment(sweep, reference, assignment, services, _log);
        _byWorker[context.TargetId] = replayed;
        context.Response = Response.Completed;
    }

    private async Task AdvanceAsync(IIncomingGrainCallContext context)
    {
        var replayed = _byWorker[context.TargetId];
        context.Response = Response.FromResult(await replayed.AdvanceAsync());
        if (replayed.WasMissing)
        {
            _byId[replayed.Id] = replayed;
        }
    }
}
