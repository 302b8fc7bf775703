using System.Text.Json;
using System.Text.Json.Serialization;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Sharing;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Contracts;

namespace ScenarioGrid.Grains.Execution;

/// <inheritdoc cref="ICaseGrain"/>
/// <remarks>An activation that replaces a lost one starts the case again, which gives the same result.</remarks>
[GrainType("case")]
internal sealed class CaseGrain(PlanCache plans, ComputePool compute, TimeProvider time) : Grain, ICaseGrain
{
    private CellRunner? _runner;

    /// <summary>The JSON form of a <see cref="CaseRequest"/>. A limit of "none" is an infinite value.</summary>
    public static JsonSerializerOptions RequestFormat { get; } =
        new() { NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals };

    public async Task<byte[]?> Advance(string campaign, string contentHash, string request)
    {
        if (_runner is null)
        {
            var sweep = await plans.GetAsync(campaign, contentHash);
            var parsed = JsonSerializer.Deserialize<CaseRequest>(request, RequestFormat)!;
            await compute.RunAsync(
                () => _runner = CaseSimulator.CreateRunner(sweep.Campaign, parsed, RecordingStore.Shared));
        }

        var runner = _runner!;
        await compute.RunAsync(() => runner.RunTimeSlice(time));
        if (!runner.IsDone)
        {
            return null;
        }

        _runner = null;
        DeactivateOnIdle();
        return runner.TakeResults()[0].ToBytes();
    }
}
