namespace ScenarioGrid.Client.Monitoring;

/// <summary>The import that a silo repeats to keep an instance up to date.</summary>
/// <param name="Endpoint">The name of a JSON-RPC endpoint that the operator has configured. It is never a URL.</param>
/// <param name="Import">The kind of import: aave-v3, morpho-blue, uniswap-v2, uniswap-v3, safe or governor.</param>
/// <param name="Address">The address of the contract.</param>
/// <param name="IntervalSeconds">The time between refreshes, from the operator's minimum to 30 days.</param>
/// <param name="Options">Options of <c>scenariogrid import</c> without their dashes. All kinds take <c>chain-id</c>.
/// Lenders take <c>from-block</c>, <c>log-range</c>, <c>quote-price</c>, <c>follows</c> (pairs such as weETH=ETH,
/// separated by commas) and <c>rows</c>. Morpho needs <c>market</c>, and takes <c>public-allocator</c>. Pools take
/// <c>quote</c> and <c>quote-price</c>. A Safe takes <c>value</c>. A governor takes <c>value</c>, <c>token</c>,
/// <c>token-price</c> and <c>block-time</c>.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.RefreshSchedule")]
[Immutable]
public sealed record RefreshSchedule(
    [property: Id(0)] string Endpoint,
    [property: Id(1)] string Import,
    [property: Id(2)] string Address,
    [property: Id(3)] double IntervalSeconds,
    [property: Id(4)] Dictionary<string, string>? Options = null);

/// <summary>The schedule of an instance and the outcome of its refreshes.</summary>
/// <param name="Schedule">The import and its interval.</param>
/// <param name="IsPending">True while a refresh is due or running.</param>
/// <param name="LastAttempt">The time at which the latest refresh ended, or null if none has.</param>
/// <param name="LastSuccess">The time at which the latest successful refresh ended, or null.</param>
/// <param name="Error">The reason why the latest refresh failed, or null if it succeeded. It never contains the URL.
/// </param>
/// <param name="Failures">The number of refreshes in a row that have failed.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.RefreshStatus")]
[Immutable]
public sealed record RefreshStatus(
    [property: Id(0)] RefreshSchedule Schedule,
    [property: Id(1)] bool IsPending,
    [property: Id(2)] DateTimeOffset? LastAttempt,
    [property: Id(3)] DateTimeOffset? LastSuccess,
    [property: Id(4)] string? Error,
    [property: Id(5)] int Failures);
