using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;
using System.CommandLine.Parsing;
using System.Runtime.InteropServices;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Cluster;
using ScenarioGrid.Cli.Commands.Doctor;
using ScenarioGrid.Cli.Commands.Importing;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Remote;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Plugins;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Hosting.Settings;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli;

/// <summary>The entry point of the CLI. It runs a command and maps exceptions to a message and an exit code.</summary>
internal static class ConsoleApp
{
    /// <summary>Runs one command line.</summary>
    public static async Task<int> RunAsync(string[] args)
    {
        var groups = CommandList.CreateGroups();
        var root = CommandList.CreateRoot(groups);
        args = HelpCommand.Normalise(root, args);
        if (SiloCommand.Matches(args))
        {
            return await SiloCommand.RunAsync(args);
        }

        var parsed = root.Parse(args);
        return await Terminal.RunWithProgressAsync(
            ProgressOption.GetMode(parsed), () => RunCommandAsync(root, groups, parsed, args));
    }

    private static async Task<int> RunCommandAsync(
        RootCommand root, IReadOnlyList<CommandGroup> groups, ParseResult parsed, string[] args)
    {
        if (ImportCommand.HasUrlArgument(parsed, args))
        {
            Terminal.WriteError(ImportCommand.UrlArgumentError);
            return ExitCode.Usage;
        }

        if (parsed.Action is ParseErrorAction)
        {
            return ReportUsageError(root, parsed, args);
        }

        if (parsed.Action is HelpAction && parsed.CommandResult.Command.Subcommands.Count > 0)
        {
            HelpOverview.Print(parsed.CommandResult.Command, groups, new Terminal(noColor: false));
            return ExitCode.Ok;
        }

        using var stop = new CancellationTokenSource();
        void Stop(PosixSignalContext signal)
        {
            // The first Ctrl-C lets the run save its results. The second ends the process immediately.
            Terminal.CloseProgress();
            signal.Cancel = !stop.IsCancellationRequested;
            stop.Cancel();
        }

        using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
        using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
        try
        {
            // These commands must work with invalid plug-ins.
            var needsPlugins = parsed.CommandResult.Command.Name is not (DoctorCommand.Name or HelpCommand.Name);
            var plugins = needsPlugins ? PluginOption.GetPaths(parsed) : [];
            var configuration = new CommandContext(PluginOption.LoadCatalog(plugins))
            {
                EnableDefaultExceptionHandler = false,
                ProcessTerminationTimeout = null,
            };
            var grace = Interruption.GetGracePeriod(parsed.CommandResult.Command.Name);
            return await Interruption.RunAsync(() => parsed.InvokeAsync(configuration, stop.Token), grace, stop.Token);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            var (exit, line) = DescribeError(e, stop.IsCancellationRequested);
            if (line is not null)
            {
                Terminal.WriteError(line);
            }

            return exit;
        }
        finally
        {
            Terminal.CloseProgress();
        }
    }

    /// <summary>Returns the exit code and the message for an exception.</summary>
    private static (int Exit, string? Line) DescribeError(Exception error, bool isStopped) => error switch
    {
        CommandException e => (e.Code, e.Problems?.FormatWithSource() ?? e.Message),
        CampaignException e => (ExitCode.Usage, e.FormatWithSource()),
        ClusterConnectionException e => (ExitCode.FromFailure(e.Failure), e.Message),
        ImportException e => (ExitCode.FromFailure(e.Failure), e.Message),
        PluginException or SettingException => (ExitCode.Usage, error.Message),
        RunFolderException { IsOfOtherVersion: true } or RunFolderException { IsIdTaken: true } =>
            (ExitCode.Usage, error.Message),
        RunFolderException e => (ExitCode.NotFound, e.Message),
        ScenarioFaultException or SearchException => (ExitCode.Failed, error.Message),
        GridException e => (ExitCode.FromErrorCode(e.Code), $"{e.CodeText}: {e.Message}"),
        OperationCanceledException when isStopped => (ExitCode.Interrupted, null),
        FileInUseException => (ExitCode.CannotWrite, error.Message),
        IOException or UnauthorizedAccessException => (ExitCode.CannotWrite, $"cannot read or write: {error.Message}"),
        _ => (ExitCode.Internal, $"internal error: {error.GetType().Name}: {error.Message.ReplaceLineEndings(" ")}; "
            + "please report it"),
    };

    /// <summary>Returns the selected command as it is typed, with a trailing space: "cluster up ".</summary>
    private static string GetCommandPath(ParseResult parsed)
    {
        var path = "";
        for (var level = parsed.CommandResult; level.Parent is CommandResult parent; level = parent)
        {
            path = level.Command.Name + " " + path;
        }

        return path;
    }

    private static int ReportUsageError(RootCommand root, ParseResult parsed, string[] args)
    {
        var command = parsed.CommandResult.Command;
        var path = GetCommandPath(parsed);
        var nextWord = parsed.UnmatchedTokens.ElementAtOrDefault(0);

        // The parser skips a mistyped group, and takes "monitr show" for the command "show".
        if (nextWord is [not '-', ..] && Array.LastIndexOf(args, nextWord) < Array.IndexOf(args, path.Split(' ')[0]))
        {
            command = root;
            path = "";
        }

        if (command is { Subcommands.Count: > 0, Arguments.Count: 0 } && nextWord is [not '-', ..])
        {
            var suggestion = Suggestion.Text(nextWord, command.Subcommands.Select(c => c.Name));
            Terminal.WriteError($"there is no command '{path}{nextWord}'{suggestion}");
        }
        else
        {
            var options = command.Options.Concat(root.Options.Where(o => o.Recursive));
            var known = options.SelectMany(o => o.Aliases.Prepend(o.Name)).ToList();
            var unknownOption = args.FirstOrDefault(a => a.StartsWith('-') && !known.Contains(a.Split('=')[0]));
            Terminal.WriteError(unknownOption is null
                ? Describe(parsed.Errors[0])
                : $"there is no option '{unknownOption}'{Suggestion.Text(unknownOption, known)}");
        }

        Terminal.WriteError($"try: scenariogrid {path}--help");
        return ExitCode.Usage;
    }

    /// <summary>Rewords the parser's error for a malformed number, which names a .NET type.</summary>
    private static string Describe(ParseError error)
    {
        var result = error.SymbolResult as OptionResult ?? error.SymbolResult?.Parent as OptionResult;
        if (result is not { Tokens: [var token] } || !error.Message.Contains("'System.", StringComparison.Ordinal))
        {
            return error.Message;
        }

        var type = Nullable.GetUnderlyingType(result.Option.ValueType) ?? result.Option.ValueType;
        var expected = Type.GetTypeCode(type) switch
        {
            TypeCode.Double => "a number",
            >= TypeCode.SByte and <= TypeCode.UInt64 => "a whole number",
            _ => null,
        };
        return expected is null ? error.Message : $"{result.Option.Name} needs {expected}, not '{token.Value}'";
    }
}
