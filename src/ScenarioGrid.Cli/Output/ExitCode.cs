using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Client.Remote;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Cli.Output;

/// <summary>Exit codes, as documented in the help.</summary>
internal static class ExitCode
{
    public const int Ok = 0;

    /// <summary>The run is incomplete or disputed, or the command failed.</summary>
    public const int Failed = 1;

    /// <summary>The arguments or the input file are invalid.</summary>
    public const int Usage = 2;

    /// <summary>The cluster or the node did not respond. A later attempt may succeed.</summary>
    public const int Unreachable = 3;

    /// <summary>The run, cell or kind does not exist, or the run is damaged.</summary>
    public const int NotFound = 4;

    /// <summary>The cluster requires a token, or the token's role lacks the permission.</summary>
    public const int NotAllowed = 5;

    /// <summary>A bug in ScenarioGrid.</summary>
    public const int Internal = 70;

    /// <summary>Output could not be written.</summary>
    public const int CannotWrite = 74;

    /// <summary>The cluster accepts no more work at the moment.</summary>
    public const int Busy = 75;

    /// <summary>The result is open.</summary>
    public const int Open = 98;

    /// <summary>A limit is exceeded.</summary>
    public const int LimitViolated = 99;

    /// <summary>The timeout expired.</summary>
    public const int TimedOut = 124;

    public const int Interrupted = 130;

    /// <summary>Returns the exit code for the verdict of a run.</summary>
    public static int FromStatus(RunStatus status) => status switch
    {
        RunStatus.Pass or RunStatus.NoLimits => Ok,
        RunStatus.Fail => LimitViolated,
        RunStatus.Open => Open,
        _ => Failed,
    };

    /// <summary>Returns the exit code for the state of a monitor. Only a pass gives 0.</summary>
    public static int FromState(MonitorState state) => state switch
    {
        MonitorState.Pass => Ok,
        MonitorState.Fail => LimitViolated,
        MonitorState.Error => Failed,
        _ => Open,
    };

    /// <summary>Returns the exit code for several runs. The order of precedence is 1, 99, 98, 0.</summary>
    public static int FromStatuses(IEnumerable<RunStatus> statuses)
    {
        var codes = statuses.Select(FromStatus).ToHashSet();
        return new[] { Failed, LimitViolated, Open }.FirstOrDefault(codes.Contains, Ok);
    }

    /// <summary>Returns the exit code for a cluster that cannot be used.</summary>
    public static int FromFailure(ConnectionFailure failure) => failure switch
    {
        ConnectionFailure.InvalidAddress or ConnectionFailure.InvalidSecret => Usage,
        ConnectionFailure.PluginMismatch => Usage,
        ConnectionFailure.Busy => Busy,
        _ => Unreachable,
    };

    /// <summary>Returns the exit code for a failed import.</summary>
    public static int FromFailure(ImportFailure failure) => failure switch
    {
        ImportFailure.InvalidInput => Usage,
        ImportFailure.Unreachable => Unreachable,
        ImportFailure.MissingState => NotFound,
        ImportFailure.NotAllowed => NotAllowed,
        _ => Failed,
    };

    /// <summary>Returns the exit code for an error code of the cluster.</summary>
    public static int FromErrorCode(GridErrorCode gridCode) => gridCode switch
    {
        GridErrorCode.Invalid or GridErrorCode.Conflict or GridErrorCode.NotEnded or GridErrorCode.TooLarge => Usage,
        GridErrorCode.StoreDown or GridErrorCode.Timeout => Unreachable,
        GridErrorCode.UnknownCampaign or GridErrorCode.UnknownSilo
            or GridErrorCode.UnknownInstance or GridErrorCode.UnknownSnapshot or GridErrorCode.UnknownMonitor
            or GridErrorCode.NotFound => NotFound,
        GridErrorCode.Forbidden or GridErrorCode.Unauthenticated or GridErrorCode.HostNotAllowed
            or GridErrorCode.OriginNotAllowed => NotAllowed,
        GridErrorCode.Busy or GridErrorCode.RateLimited => Busy,
        _ => Failed,
    };
}
