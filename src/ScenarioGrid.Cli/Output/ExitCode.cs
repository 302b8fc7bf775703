using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Cli.Output;

/// <summary>Exit codes, as documented in the help.</summary>
public static class ExitCode
{
    public const int Ok = 0;

    /// <summary>The run is incomplete or disputed, or the command failed.</summary>
    public const int Failed = 1;

    /// <summary>Wrong usage or an invalid campaign file.</summary>
    public const int Usage = 2;

    /// <summary>The cluster does not answer; trying later makes sense.</summary>
    public const int Unreachable = 3;

    /// <summary>No such run, cell or kind.</summary>
    public const int NotFound = 4;

    /// <summary>The cluster wants a token, or the token's role does not suffice.</summary>
    public const int NotAllowed = 5;

    /// <summary>A fault of the program itself.</summary>
    public const int Internal = 70;

    /// <summary>Output could not be written.</summary>
    public const int CannotWrite = 74;

    /// <summary>The cluster takes no more work right now.</summary>
    public const int Busy = 75;

    /// <summary>The result is undecided or not tested.</summary>
    public const int Undecided = 98;

    /// <summary>A limit is exceeded.</summary>
    public const int Threshold = 99;

    /// <summary>What was waited for did not happen in time.</summary>
    public const int TimedOut = 124;

    public const int Interrupted = 130;

    /// <summary>Returns the exit code for the verdict of a run.</summary>
    public static int FromStatus(RunStatus status) => status switch
    {
        RunStatus.Pass or RunStatus.NoLimits => Ok,
        RunStatus.Fail => Threshold,
        RunStatus.Undecided or RunStatus.NotTested => Undecided,
        _ => Failed,
    };

    /// <summary>Returns the exit code for several runs. The order of precedence is 1, 99, 98, 0.</summary>
    public static int FromStatuses(IEnumerable<RunStatus> statuses)
    {
        var codes = statuses.Select(FromStatus).ToHashSet();
        return new[] { Failed, Threshold, Undecided }.FirstOrDefault(codes.Contains, Ok);
    }

    /// <summary>Returns the exit code for a cluster that cannot be used.</summary>
    public static int FromFailure(ConnectionFailure failure) => failure switch
    {
        ConnectionFailure.InvalidAddress => Usage,
        ConnectionFailure.Busy => Busy,
        _ => Unreachable,
    };

    /// <summary>The exit code of a grid's refusal.</summary>
    public static int Of(GridErrorCode gridCode) => gridCode switch
    {
        GridErrorCode.Invalid or GridErrorCode.Conflict or GridErrorCode.NotEnded or GridErrorCode.TooLarge => Usage,
        GridErrorCode.StoreDown or GridErrorCode.Timeout => Unreachable,
        GridErrorCode.UnknownCampaign or GridErrorCode.UnknownCheck or GridErrorCode.UnknownSilo
            or GridErrorCode.NotFound => NotFound,
        GridErrorCode.Forbidden or GridErrorCode.Unauthenticated or GridErrorCode.HostNotAllowed
            or GridErrorCode.OriginNotAllowed => NotAllowed,
        GridErrorCode.Busy or GridErrorCode.RateLimited => Busy,
        _ => Failed,
    };
}

/// <summary>Ends a command with one line and a code.</summary>
public sealed class CommandException(int exit, string message) : Exception(message)
{
    /// <summary>Ends a command because of what is wrong with a campaign file.</summary>
    public CommandException(DiagnosticBag problems)
        : this(ExitCode.Usage, problems.ToString()) => Problems = problems;

    public int Code { get; } = exit;

    /// <summary>What is wrong with the campaign file, where that is the reason.</summary>
    public DiagnosticBag? Problems { get; }
}
