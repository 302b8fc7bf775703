using System.Collections.Concurrent;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Grains.Tests.Gateway;

/// <summary>A campaign whose loading lasts until its budget ends, or until the test releases it.</summary>
internal sealed class SlowLoad : IDisposable
{
    private static readonly ConcurrentDictionary<int, SlowLoad> Known = [];
    private static int LastId;

    private readonly int _id = Interlocked.Increment(ref LastId);
    private readonly TaskCompletionSource _started = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _stopped = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile bool _isReleased;

    public SlowLoad() => Known[_id] = this;

    /// <summary>True if the campaign loads at once, and its first tick is slow.</summary>
    public bool IsSlowToStep { get; init; }

    /// <summary>True if the slow code never looks at its budget, like a plug-in that hangs.</summary>
    public bool IgnoresBudget { get; init; }

    /// <summary>The definition of the slow instance.</summary>
    public string Instance => $"{{kind: test-slow, id: {_id}}}";

    public string Text => $$"""
        version: 1
        campaign: slow
        paths: 8
        scenario:
          horizon: 2h
          tick: 1h
          instances:
            slow: {{Instance}}
        objectives: {value: minimise slow.value.mean}
        """;

    public Task Started => _started.Task.WaitAsync(TimeSpan.FromMinutes(1));

    /// <summary>Completes when the end of the budget has stopped the slow code.</summary>
    public Task Stopped => _stopped.Task.WaitAsync(TimeSpan.FromMinutes(1));

    public static void Hold(int id, bool isStep)
    {
        if (Known.TryGetValue(id, out var load) && load.IsSlowToStep == isStep)
        {
            load.Hold();
        }
    }

    public void Release() => _isReleased = true;

    public void Dispose() => Release();

    private void Hold()
    {
        _started.TrySetResult();
        try
        {
            // Like a slow binder, this loop keeps its thread busy.
            while (!_isReleased)
            {
                Thread.Yield();
                if (!IgnoresBudget)
                {
                    WorkBudget.Check();
                }
            }
        }
        catch (WorkCancelledException)
        {
            _stopped.TrySetResult();
            throw;
        }
    }
}

/// <summary>The component of a <see cref="SlowLoad"/>. It is a bridge, so that a snapshot of it is started.</summary>
[Component("test-slow", Family.Bridges)]
public sealed class SlowComponent(SlowComponent.Parameters p) : Component
{
    public sealed record Parameters
    {
        /// <summary>The number of the load.</summary>
        [Bounds(0, 1e6)]
        public Quantity<Number> Id { get; init; } = new(0);
    }

    public Lane<Number> Value { get; } = Lane.Output<Number>(0, Aggregation.Final);

    public override void Start(in Tick tick) => SlowLoad.Hold((int)p.Id.Value, isStep: false);

    public override void Step(in Tick tick) => SlowLoad.Hold((int)p.Id.Value, isStep: true);
}
