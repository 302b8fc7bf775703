using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Grains.Execution;

/// <summary>
/// A call filter that converts exceptions leaving a grain to <see cref="GridException"/>, which every silo and client
/// can deserialise.
/// </summary>
internal sealed class GridExceptionFilter : IIncomingGrainCallFilter
{
    public async Task Invoke(IIncomingGrainCallContext context)
    {
        try
        {
            await context.Invoke();
        }
        catch (Exception e) when (e is not (GridException or OperationCanceledException)
            && context.InterfaceName.StartsWith("ScenarioGrid.", StringComparison.Ordinal))
        {
            throw ToGridException(e, $"{context.InterfaceName}.{context.MethodName}");
        }
    }

    /// <summary>Converts an exception to a <see cref="GridException"/> with the matching error code.</summary>
    public static GridException ToGridException(Exception e, string call) => e switch
    {
        ScenarioFaultException => new GridException(GridErrorCode.ScenarioFault, e.Message),
        StoreException => new GridException(GridErrorCode.StoreDown, e.Message),

        // The grain has called a silo that was lost. Clients repeat a request after this code.
        OrleansException or TimeoutException => new GridException(
            GridErrorCode.Timeout, $"another silo did not complete {call} ({e.GetType().Name}); try again"),
        _ => new GridException(GridErrorCode.Internal, $"{call}: {e.GetType().Name}: {e.Message}"),
    };
}
