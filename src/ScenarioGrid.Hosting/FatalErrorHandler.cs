using ScenarioGrid.Hosting.Settings;

namespace ScenarioGrid.Hosting;

/// <summary>
/// The handler for fatal Orleans errors, such as the silo being declared dead. It logs one line and stops the silo with
/// an exit code, instead of aborting with a core dump.
/// </summary>
/// <remarks>Coordinators reject any late results of a silo that was declared dead.</remarks>
internal sealed class FatalErrorHandler(SiloShutdown shutdown) : IFatalErrorHandler
{
    public bool IsUnexpected(Exception exception) => exception is not OperationCanceledException;

    public void OnFatalException(object? sender, string? context, Exception? exception) =>
        shutdown.Stop(SiloExitCode.LostMembership, $"{context} {exception?.Message}".Trim());
}
