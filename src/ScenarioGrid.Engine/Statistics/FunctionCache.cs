using System.Collections.Concurrent;

namespace ScenarioGrid.Engine.Statistics;

/// <summary>A bounded, thread-safe cache of the results of a pure function.</summary>
/// <remarks>
/// The critical values of an interval depend only on the size of the sample. Computing them for every measure would
/// take longer than simulating a small cell.
/// </remarks>
internal sealed class FunctionCache<TArgument, TResult>(Func<TArgument, TResult> function)
    where TArgument : notnull
{
    private const int Capacity = 1024;

    private readonly ConcurrentDictionary<TArgument, TResult> _results = new();

    public TResult Get(TArgument argument)
    {
        if (_results.TryGetValue(argument, out var result))
        {
            return result;
        }

        if (_results.Count >= Capacity)
        {
            _results.Clear();
        }

        return _results.GetOrAdd(argument, function);
    }
}
