using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Cli.Output;

/// <summary>An error that ends a command with a message and an exit code.</summary>
internal sealed class CommandException(int exitCode, string message) : Exception(message)
{
    /// <summary>Creates a usage error from the diagnostics of an input file.</summary>
    public CommandException(DiagnosticBag problems)
        : this(ExitCode.Usage, problems.ToString()) => Problems = problems;

    /// <summary>The exit code.</summary>
    public int Code { get; } = exitCode;

    /// <summary>The diagnostics of the input file, or null if the error has another cause.</summary>
    public DiagnosticBag? Problems { get; }
}
