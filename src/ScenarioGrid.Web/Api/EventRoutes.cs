using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.Hosting;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Web.Http;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Web.Api;

/// <summary>The route that streams a campaign's progress as server-sent events.</summary>
/// <remarks>
/// <para>
/// A <c>status</c> event carries a <see cref="CampaignDocument"/>. One is sent immediately, and another in each second
/// in which the status changes. The stream closes when the campaign ends or the token becomes invalid.
/// </para>
/// <para>
/// A <c>problem</c> event reports an error. The stream continues if the error is transient. A <c>ping</c> event
/// prevents proxies from closing an idle stream.
/// </para>
/// </remarks>
internal static class EventRoutes
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PingInterval = TimeSpan.FromSeconds(15);

    public static void MapEvents(this IEndpointRouteBuilder app) =>
        app.MapGet($"{CampaignRoutes.Path}/{{id}}/events", StreamEventsAsync).RequireAuthorization(Callers.Viewer)
            .Produces<CampaignDocument>(200, "text/event-stream").ProducesErrors(404, 429)
            .WithTags("campaigns").WithName("campaignEvents")
            .WithSummary("Streams progress as server-sent events until the campaign ends.").DisableRequestTimeout();

    private static async Task<IResult> StreamEventsAsync(
        string id, HttpContext http, ICampaignService service, StreamLimit limit, AcceptedTokens access,
        TimeProvider time, IHostApplicationLifetime lifetime)
    {
        var first = await service.GetStatusAsync(id, http.Caller()).WaitAsync(http.RequestAborted);
        var caller = http.Caller();
        var token = http.GetTokenId()!;
        if (limit.Open(token) is not { } stream)
        {
            throw new GridException(GridErrorCode.RateLimited, "this token has too many open event streams");
        }

        http.Response.RegisterForDispose(stream);
        var source = new EventStream(
            service, id, caller, () => access.StillAccepts(caller, token), time, lifetime.ApplicationStopping);
        return TypedResults.ServerSentEvents(source.ReadAsync(first, http.RequestAborted));
    }

    private sealed record EventStream(
        ICampaignService Service, string Campaign, Caller Caller, Func<bool> IsAuthenticated, TimeProvider Time,
        CancellationToken Stopping)
    {
        public async IAsyncEnumerable<SseItem<string>> ReadAsync(
            CampaignStatus first, [EnumeratorCancellation] CancellationToken aborted)
        {
            using var ended = CancellationTokenSource.CreateLinkedTokenSource(aborted, Stopping);
            var (lastSent, isLast) = CreateStatusEvent(first);
            yield return lastSent;
            var lastSentAt = Time.GetTimestamp();
            while (!isLast && await PauseAsync(ended.Token))
            {
                var poll = await PollAsync(ended.Token);
                var next = poll.Item;
                isLast = poll.IsLast;
                if (next.EventType != lastSent.EventType || next.Data != lastSent.Data)
                {
                    lastSent = next;
                    yield return next;
                    lastSentAt = Time.GetTimestamp();
                }
                else if (Time.GetElapsedTime(lastSentAt) >= PingInterval)
                {
                    yield return new("", "ping");
                    lastSentAt = Time.GetTimestamp();
                }
            }
        }

        /// <summary>Waits for the next poll. Returns false if the stream was closed in the meantime.</summary>
        private async Task<bool> PauseAsync(CancellationToken ended)
        {
            await Task.Delay(PollInterval, Time, ended).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return !ended.IsCancellationRequested;
        }

        private async Task<(SseItem<string> Item, bool IsLast)> PollAsync(CancellationToken ended)
        {
            try
            {
                if (!IsAuthenticated())
                {
                    throw new GridException(GridErrorCode.Unauthenticated, "the token has expired or was revoked");
                }

                return CreateStatusEvent(await Service.GetStatusAsync(Campaign, Caller).WaitAsync(ended));
            }
            catch (Exception e)
            {
                var problem = HttpProblem.FromException(e);
                return (
                    new(JsonSerializer.Serialize(problem, ApiDocuments.Options), "problem"),
                    problem.Status < StatusCodes.Status500InternalServerError || ended.IsCancellationRequested);
            }
        }

        private static (SseItem<string> Item, bool IsLast) CreateStatusEvent(CampaignStatus status) => (
            new(JsonSerializer.Serialize(CampaignDocument.From(status), ApiDocuments.Options), "status"),
            status.HasEnded);
    }
}
