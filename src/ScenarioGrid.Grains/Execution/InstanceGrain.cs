using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Contracts;

namespace ScenarioGrid.Grains.Execution;

/// <summary>
/// The base class of all instance grains. It hosts one instance, which can be checked out, inspected and saved.
/// </summary>
internal abstract class InstanceGrain(PlanCache plans) : Grain, IInstanceGrain
{
    private Instance? _instance;
    private long _fencingToken;
    private bool _isCheckedOut;
    private RunPosition _position = new(-1, 0, 0);

    public async ValueTask<InstanceHandle> CheckOut(
        long fencingToken, string campaign, string contentHash, int instance)
    {
        if (fencingToken <= _fencingToken)
        {
            var key = this.GetPrimaryKeyString();
            throw new GridException(
                GridErrorCode.Fenced, $"{key}: fencing token {fencingToken} must be higher than {_fencingToken}");
        }

        if (_instance is null)
        {
            var spec = (await plans.GetAsync(campaign, contentHash)).Campaign.Instances[instance];
            _instance = new Instance(spec.Name, spec.Kind) { PinnedTactics = spec.PinnedTactics };
        }

        _fencingToken = fencingToken;
        _isCheckedOut = true;
        return new InstanceHandle(_instance);
    }

    public ValueTask CheckIn(long fencingToken, long cell, int block, int tick)
    {
        if (fencingToken == _fencingToken)
        {
            _isCheckedOut = false;
            _position = new RunPosition(cell, block, tick);
        }

        return default;
    }

    public ValueTask<InstanceView> Inspect()
    {
        var kind = _instance?.Kind.Name ?? "";
        var bytes = _instance?.Bytes ?? 0;
        return new(new InstanceView(
            kind, _isCheckedOut, _fencingToken, _position.Cell, _position.Block, _position.Tick, bytes));
    }

    public ValueTask<byte[]> Checkpoint() => _isCheckedOut
        ? throw new GridException(
            GridErrorCode.Busy, $"{this.GetPrimaryKeyString()} is checked out; try again after the current time slice")
        : new(_instance?.Save() ?? []);

    public ValueTask End()
    {
        DeactivateOnIdle();
        return default;
    }

    /// <summary>The point that the run had reached when the instance was last checked in.</summary>
    private readonly record struct RunPosition(long Cell, int Block, int Tick);
}
