using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Execution;

/// <summary>Turns every exception that would leave a grain into the one type that all sides can read.</summary>
public sealed class GridFilter : IIncomingGrainCallFilter
{
    /// <summary>Code of an exception that nobody foresaw.</summary>
    public const string Internal = "INTERNAL";

    /// <summary>Code of a store that does not answer.</summary>
    public const string StoreDown = "STORE_DOWN";

    public async Task Invoke(IIncomingGrainCallContext context)
    {
        try
        {
            await context.Invoke();
        }
        catch (Exception e) when (e is not (GridException or OperationCanceledException)
            && context.InterfaceName.StartsWith("ScenarioGrid.", StringComparison.Ordinal))
        {
            throw Named(e, $"{context.InterfaceName}.{context.MethodName}");
        }
    }

    /// <summary>The exception as all sides can read it.</summary>
    public static GridException Named(Exception e, string call) => e switch
    {
        ScenarioFault => new GridException(SpreadRunner.FaultCode, e.Message),
        StoreException => new GridException(StoreDown, e.Message),
        _ => new GridException(Internal, $"{call}: {e.GetType().Name}: {e.Message}"),
    };
}
