using System.Runtime.CompilerServices;
using ScenarioGrid.Analysis;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Local;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Client.Remote;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Client;

/// <summary>The entry point for programs that run campaigns on a cluster, over HTTP or as an Orleans client.</summary>
/// <remarks>
/// Calls are repeated while a silo is lost or a rate limit applies. Any method can throw a
/// <see cref="ClusterConnectionException"/> if that takes too long, and a <see cref="GridException"/> if the cluster
/// rejects the request. Several threads may share a client.
/// </remarks>
/// <example>
/// <code>
/// await using var grid = await GridClient.ConnectAsync("https://grid.example");
/// var result = await grid.RunAsync(campaign);
/// </code>
/// </example>
public sealed class GridClient : IAsyncDisposable
{
    private const int MaxNameLength = 64;

    /// <summary>The time that a cleanup call waits for an unresponsive cluster or a rate limit.</summary>
    private static readonly TimeSpan CleanupTimeout = TimeSpan.FromSeconds(5);

    private readonly ICampaignService _connection;
    private readonly GridClientOptions _options;
    private readonly CancellationToken _lifetime;

    private GridClient(ICampaignService connection, string address, GridClientOptions options, CancellationToken stop)
    {
        _connection = connection;
        _options = options;
        _lifetime = stop;
        Address = address;
        Service = CreateService(stop);
        var retries = new RetryPolicy(address, options.RetryTimeout, TimeProvider.System, options.Warn, stop);
        var http = (connection as HttpCampaignService)?.Transport;
        var orleans = connection as OrleansCampaignService;
        Registry = new RetryingRegistryService(orleans?.Registry ?? new HttpRegistryService(http!), retries);
        Monitors = new RetryingMonitorService(orleans?.Monitors ?? new HttpMonitorService(http!), retries);
    }

    /// <summary>The address of the cluster. It contains no secret.</summary>
    public string Address { get; }

    /// <summary>The local user, as an operator. Over HTTP, the token gives the user and the role.</summary>
    public Caller Caller { get; } = new(ToCallerName(Environment.UserName), Role.Operator);

    /// <summary>The cluster's API for campaigns.</summary>
    public ICampaignService Service { get; }

    /// <summary>The cluster's API for registered instances.</summary>
    public IRegistryService Registry { get; }

    /// <summary>The cluster's API for monitors.</summary>
    public IMonitorService Monitors { get; }

    /// <summary>A client that submits campaigns with any options, and collects their results.</summary>
    public CampaignClient Client => new(Service, Caller);

    /// <summary>A client that cancels and removes campaigns. It works after a cancellation, and gives up quickly.
    /// </summary>
    public CampaignClient CleanupClient => new(
        new RetryingCampaignService(_connection, Address, CleanupTimeout, TimeProvider.System, _ => { }, default)
        {
            MaxRateLimitWait = CleanupTimeout,
        },
        Caller);

    /// <summary>Connects to a cluster. Over HTTP, nothing is sent before the first call.</summary>
    /// <param name="address">
    /// The URLs of one or more silos, separated by commas. For an Orleans client on the trusted network, it is
    /// <c>redis://host:port/clusterId</c>. The cluster that <c>cluster up</c> started in the working directory is
    /// <c>local</c>.
    /// </param>
    /// <param name="options">The options, or null for the defaults.</param>
    /// <param name="cancellationToken">Cancels the connection and all later calls.</param>
    public static Task<GridClient> ConnectAsync(
        string address, GridClientOptions? options = null, CancellationToken cancellationToken = default) =>
        ConnectAsync(LocalCluster.Resolve(address), options, cancellationToken);

    /// <inheritdoc cref="ConnectAsync(string, GridClientOptions?, CancellationToken)"/>
    public static async Task<GridClient> ConnectAsync(
        ClusterAddress address, GridClientOptions? options = null, CancellationToken cancellationToken = default)
    {
        options ??= new GridClientOptions();
        ICampaignService connection = LocalCluster.Recognise(address) switch
        {
            HttpAddress http => ConnectOverHttp(http, options),
            RedisAddress redis => await ConnectOverOrleansAsync(redis, options, cancellationToken),
            _ => throw new ArgumentException($"Unsupported cluster address {address}.", nameof(address)),
        };
        return new GridClient(connection, address.Text, options, cancellationToken);
    }

    /// <summary>Runs a campaign with all its checks. The result has the same bits as that of a local run.</summary>
    /// <remarks>If the cluster already has the same campaign of this user, it is not computed again.</remarks>
    /// <param name="campaign">The campaign, usually from <see cref="Engine.Loading.CampaignLoader"/>.</param>
    /// <param name="progress">Receives the progress about once per second.</param>
    /// <param name="cancellationToken">Cancels the campaign, unless an earlier submission had started it.</param>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    public async Task<CampaignResult> RunAsync(
        Campaign campaign, IProgress<RunProgress>? progress = null, CancellationToken cancellationToken = default)
    {
        // The answer is awaited in any case, because the campaign could not be cancelled without its id.
        cancellationToken.ThrowIfCancellationRequested();
        var response = await SubmitAsync(campaign);
        try
        {
            return await GetResultAsync(response.Campaign, campaign.Catalog, progress, cancellationToken);
        }
        catch (OperationCanceledException) when (response.IsNew)
        {
            await CleanupClient.CancelAsync(response.Campaign, "its client has cancelled it");
            throw;
        }
    }

    /// <summary>Uploads a campaign with its input data, and returns its id without waiting for results.</summary>
    public Task<SubmitResponse> SubmitAsync(Campaign campaign) =>
        Client.SubmitCheckedAsync(new CampaignSubmission(campaign.Text, ScenarioPlan.DefaultBlockPaths), campaign);

    /// <summary>Waits until a campaign has completed, and returns its result.</summary>
    /// <remarks>The result of another version has the verdict and the figures that it stored.</remarks>
    /// <param name="id">The id of the campaign.</param>
    /// <param name="catalog">The kinds that it may use.</param>
    /// <param name="progress">Receives the progress about once per second.</param>
    /// <param name="cancellationToken">Stops waiting. The campaign keeps running.</param>
    /// <exception cref="GridException">CANCELLED, UNKNOWN_CAMPAIGN, RESULTS_DAMAGED, RESULTS_DIFFER.</exception>
    /// <exception cref="RunFolderException">This version cannot read the campaign or its results.</exception>
    public async Task<CampaignResult> GetResultAsync(
        string id, ComponentCatalog catalog, IProgress<RunProgress>? progress = null,
        CancellationToken cancellationToken = default)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(_lifetime, cancellationToken);
        var cluster = new RemoteCluster(CreateService(stop.Token), Caller, Address, catalog);
        var status = await WaitUntilEndedAsync(cluster.Client, id, progress, stop.Token);
        if (status.State != CampaignState.Completed)
        {
            throw new GridException(GridErrorCode.Cancelled, $"{id} was cancelled: {status.Reason}");
        }

        var record = await ClusterRecord.OpenAsync(cluster, status, _options.Warn);
        if (await record.TryBindAsync() is not { } campaign)
        {
            return await RecordedResult.ReadAsync(record, stop.Token);
        }

        using var run = await record.FetchAsync(campaign, stop.Token);
        var evidence = StoredDecision.ReadOrPending(run);
        return new CampaignResult(run.Digest.Decision, evidence, run.ResultHash, status.DisputedCells);
    }

    /// <summary>Returns what a campaign of any version has stored: its status, its reports and its results by name.
    /// </summary>
    /// <param name="id">The id of the campaign.</param>
    /// <param name="catalog">The kinds that it may use. They are needed only for a campaign of 0.1.0.</param>
    /// <exception cref="RunFolderException">The record needs a later release.</exception>
    public async Task<RunRecord> GetRecordAsync(string id, ComponentCatalog catalog) =>
        await ClusterRecord.OpenAsync(ToRemoteCluster(catalog), await Client.GetStatusAsync(id), _options.Warn);

    /// <summary>Reads every result that the sweep of a campaign has now, in cell order and in bounded memory.</summary>
    /// <param name="id">The id of the campaign.</param>
    /// <param name="cancellationToken">Cancels the read.</param>
    public async IAsyncEnumerable<CellResult> ReadResultsAsync(
        string id, [EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        await foreach (var result in Client.ReadInOrderAsync(await Client.GetStatusAsync(id), cancellationToken))
        {
            yield return result;
        }
    }

    /// <summary>Returns the cluster as a source of run folders, whose campaigns are read with a catalog.</summary>
    public RemoteCluster ToRemoteCluster(ComponentCatalog catalog) => new(Service, Caller, Address, catalog);

    /// <summary>Closes the connection. Submitted campaigns keep running.</summary>
    public async ValueTask DisposeAsync()
    {
        (_connection as IDisposable)?.Dispose();
        if (_connection is IAsyncDisposable orleans)
        {
            await orleans.DisposeAsync();
        }
    }

    private static async Task<CampaignStatus> WaitUntilEndedAsync(
        CampaignClient client, string id, IProgress<RunProgress>? progress, CancellationToken stop)
    {
        var backoff = new PollingBackoff(client.MaxPollInterval);
        while (true)
        {
            var status = await client.GetStatusAsync(id);
            progress?.Report(status.ToProgress());
            if (status.HasEnded)
            {
                return status;
            }

            await backoff.WaitAsync(false, stop);
        }
    }

    private static HttpCampaignService ConnectOverHttp(HttpAddress address, GridClientOptions options)
    {
        var token = options.Token ?? LocalCluster.ReadToken(address) ?? ClusterSecrets.ReadToken();
        var unencrypted = address.Urls.FirstOrDefault(url => url.Scheme == "http" && !url.IsLoopback);
        if (token is not null && unencrypted is not null)
        {
            options.Warn(
                $"warning: the token is sent to {unencrypted.Authority} unencrypted; use https on public networks");
        }

        return new HttpCampaignService(address.Urls, token);
    }

    private static async Task<OrleansCampaignService> ConnectOverOrleansAsync(
        RedisAddress address, GridClientOptions options, CancellationToken stop)
    {
        try
        {
            var local = LocalCluster.FindSecrets(address);
            var passwordFile = options.RedisPasswordFile ?? local?.PasswordFile
                ?? ClusterSecrets.GetRedisPasswordFile();
            var certificateFile = options.CertificateFile ?? local?.CertificateFile
                ?? ClusterSecrets.GetSecretPath(ClusterCertificate.FileVariable);
            var certificate = certificateFile is null ? null : ClusterCertificate.Load(certificateFile);
            return await OrleansCampaignService.ConnectAsync(
                address, passwordFile, certificate, options.RetryTimeout, stop);
        }
        catch (LostConnectionException e)
        {
            throw new ClusterConnectionException(ConnectionFailure.Unreachable, FormattableString.Invariant(
                $"no response from {address.Text} for {options.RetryTimeout.TotalSeconds:0} s: {e.Message}"));
        }
    }

    private static string ToCallerName(string user)
    {
        var name = string.Concat(user.Select(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '_' or '-' ? c : '_'));
        return name.Length == 0 ? "user" : name[..Math.Min(MaxNameLength, name.Length)];
    }

    private RetryingCampaignService CreateService(CancellationToken stop) =>
        new(_connection, Address, _options.RetryTimeout, TimeProvider.System, _options.Warn, stop);
}
