using System.Text;
using System.Text.RegularExpressions;

namespace ScenarioGrid.Cli.Tests;

/// <summary>
/// Runs a command line in this process and captures its output. Commands run one at a time, because a process has only
/// one console. They run on the thread pool and have a time limit.
/// </summary>
internal static class ConsoleRun
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(3);

    private static readonly SemaphoreSlim ConsoleLock = new(1, 1);

    public static Task<CliResult> RunAsync(params string[] args) => RunAsync(() => ConsoleApp.RunAsync(args));

    /// <summary>Runs a function with the console captured.</summary>
    public static async Task<CliResult> RunAsync(Func<Task<int>> run)
    {
        await ConsoleLock.WaitAsync();
        var output = Console.Out;
        var error = Console.Error;
        var capturedOutput = new StringWriter { NewLine = "\n" };
        var capturedError = new StringWriter { NewLine = "\n" };
        try
        {
            Console.SetOut(capturedOutput);
            Console.SetError(capturedError);
            return new CliResult(
                await Task.Run(run).WaitAsync(Limit), capturedOutput.ToString(), capturedError.ToString());
        }
        catch (TimeoutException)
        {
            throw new TimeoutException($"timed out after {Limit}:\n{capturedOutput}\n{capturedError}");
        }
        finally
        {
            Console.SetOut(output);
            Console.SetError(error);
            ConsoleLock.Release();
        }
    }
}

/// <summary>The exit code and the output of a command.</summary>
internal sealed record CliResult(int Exit, string Out, string Error)
{
    public string[] OutLines => Out.Split('\n', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>The lines of a summary, without those that contain the name or the folder of the run.</summary>
    public string[] SummaryLines =>
    [
        .. OutLines.SkipWhile(line => !line.Contains(" paths · ", StringComparison.Ordinal))
            .Where(line => !line.Contains(" scenariogrid run ", StringComparison.Ordinal))
            .Where(line => !line.Contains(" scenariogrid resume ", StringComparison.Ordinal))
            .Where(line => !line.Contains(" scenariogrid show ", StringComparison.Ordinal)),
    ];

    public string[] ErrorLines => Error.Split('\n', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>The lines of standard error, without the source line and the caret that follow an error.</summary>
    public string[] ErrorMessages =>
        Regex.Replace(Error, @"\n *\d+ \| .*\n +\| +\^", "").Split('\n', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Asserts the exit code, showing the output on failure, and returns this result.</summary>
    public CliResult Expect(int exit)
    {
        var text = new StringBuilder().AppendLine(Out).AppendLine(Error);
        Assert.True(Exit == exit, $"exit {Exit} instead of {exit}:\n{text}");
        return this;
    }
}
