using System.Text.RegularExpressions;

namespace ScenarioGrid.Import.Rpc;

/// <summary>The cause of a failed request.</summary>
internal enum RejectionCause
{
    /// <summary>The cause is not recognised. It may be temporary.</summary>
    Unknown,

    /// <summary>The provider's rate limit was reached.</summary>
    Busy,

    /// <summary>HTTP 503. A load balancer gives it in an outage, and for a request that overloads its nodes.</summary>
    Unavailable,

    /// <summary>The node that answered does not have the block yet.</summary>
    Lagging,

    /// <summary>The result is "0x". That may be true, but some nodes also give it for a block that they lack.</summary>
    Empty,

    NoConnection,

    Timeout,

    /// <summary>The request covers too many blocks, results or units of gas.</summary>
    TooLarge,

    /// <summary>The contract reverted.</summary>
    Reverted,

    /// <summary>The node does not keep the state of the block.</summary>
    MissingState,

    NotAllowed,
}

/// <summary>A request that the node did not answer with a result. The message is safe to show.</summary>
internal sealed partial class RpcRejectionException(RejectionCause cause, string message) : Exception(message)
{
    private const int RevertCode = 3;
    private const int RateLimitCode = 429;

    public RejectionCause Cause { get; } = cause;

    /// <summary>The wait that the provider asked for, or null.</summary>
    public TimeSpan? RetryAfter { get; init; }

    /// <summary>Whether a smaller request may succeed.</summary>
    public bool MayBeTooLarge =>
        Cause is RejectionCause.TooLarge or RejectionCause.Timeout or RejectionCause.Unknown
            or RejectionCause.Unavailable;

    /// <summary>Classifies a JSON-RPC error.</summary>
    /// <remarks>Providers use the same codes for different errors, so the text decides.</remarks>
    public static RejectionCause Classify(int code, string text) => text switch
    {
        _ when code == RevertCode || Revert().IsMatch(text) => RejectionCause.Reverted,
        _ when code == RateLimitCode || RateLimit().IsMatch(text) => RejectionCause.Busy,
        _ when Lagging().IsMatch(text) => RejectionCause.Lagging,
        _ when TooLarge().IsMatch(text) => RejectionCause.TooLarge,
        _ when MissingState().IsMatch(text) => RejectionCause.MissingState,
        _ when NotAllowed().IsMatch(text) => RejectionCause.NotAllowed,
        _ => RejectionCause.Unknown,
    };

    /// <summary>Returns the error for the user.</summary>
    /// <param name="action">The action that failed, such as "reading the chain id".</param>
    /// <param name="ifPruned">The remedy if the node no longer has the data.</param>
    public ImportException ToImportException(string action, string ifPruned) => Cause switch
    {
        RejectionCause.MissingState => new(ImportFailure.MissingState,
            $"{action} failed, because the node does not keep the data of that block ({Message}); {ifPruned}"),
        RejectionCause.Lagging => new(ImportFailure.MissingState,
            $"{action} failed, because the node does not have the block ({Message}); try again later, or choose "
            + "another block with --block"),
        RejectionCause.NotAllowed => new(ImportFailure.NotAllowed,
            $"{action} failed, because the provider denied access ({Message}); check the key in the endpoint"),
        _ => new(ImportFailure.Unreachable, $"{action} failed ({Message}); check the endpoint, or try again later"),
    };

    [GeneratedRegex("revert|invalid (fe)?opcode|invalid jump|VM execution error", RegexOptions.IgnoreCase)]
    private static partial Regex Revert();

    [GeneratedRegex(
        @"\brate\b|ratelimit|too many requests|per second|/second|capacity|throttl|request (limit|count)|quota",
        RegexOptions.IgnoreCase)]
    private static partial Regex RateLimit();

    [GeneratedRegex(
        @"(header|block)\b.{0,80}not (be )?found|unknown block|(not|n't) find block|unfinali[sz]ed|syncing"
        + "|(beyond|after|ahead of|greater than) (the )?(current|head|latest|last)",
        RegexOptions.IgnoreCase)]
    private static partial Regex Lagging();

    [GeneratedRegex(
        "missing trie|prun|archive|historical state|state.*(not available|unavailable)|no state|BlockOutOfRange",
        RegexOptions.IgnoreCase)]
    private static partial Regex MissingState();

    [GeneratedRegex("api.?key|authenticat|unauthori[sz]ed|project.?id", RegexOptions.IgnoreCase)]
    private static partial Regex NotAllowed();

    [GeneratedRegex(@"\brange|more than|too (large|big|wide|many)|\bsize\b|\bgas\b|OutOfGas", RegexOptions.IgnoreCase)]
    private static partial Regex TooLarge();
}
