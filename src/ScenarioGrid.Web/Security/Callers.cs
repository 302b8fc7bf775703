using System.Security.Claims;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Web.Security;

/// <summary>The authorisation policies, and the conversion between callers and ASP.NET Core principals.</summary>
public static class Callers
{
    /// <summary>The policy for routes that every authenticated caller may use.</summary>
    public const string Viewer = "viewer";

    /// <summary>The policy for routes that change the caller's own campaigns.</summary>
    public const string Submitter = "submitter";

    /// <summary>The policy for routes that inspect or manage the cluster.</summary>
    public const string Operator = "operator";

    /// <summary>The token id of the user of <c>scenariogrid ui</c>, whose pages need no token.</summary>
    public const string LocalId = "local";

    private const string TokenId = "tokenId";

    /// <summary>Creates the principal for an authenticated caller.</summary>
    /// <param name="caller">The caller.</param>
    /// <param name="tokenId">The id that distinguishes the tokens of one owner.</param>
    /// <param name="scheme">The name of the authentication scheme.</param>
    public static ClaimsPrincipal CreatePrincipal(Caller caller, string tokenId, string scheme) =>
        new(new ClaimsIdentity(
        [new(ClaimTypes.Name, caller.Name), new(ClaimTypes.Role, caller.Role.ToString()), new(TokenId, tokenId)],
        scheme));

    /// <summary>Returns the authenticated caller. Use this only on routes that require authorisation.</summary>
    public static Caller Caller(this HttpContext context) =>
        new(context.User.FindFirstValue(ClaimTypes.Name)!, GetRole(context.User)!.Value);

    /// <summary>Returns the id of the caller's token, or null if the request is not authenticated.</summary>
    public static string? GetTokenId(this HttpContext context) => context.User.FindFirstValue(TokenId);

    /// <summary>Returns false if the token or the session of a long-running request has ended.</summary>
    public static async Task<bool> IsStillAdmittedAsync(this HttpContext context)
    {
        var services = context.RequestServices;
        if (services.GetService<AcceptedTokens>()?.StillAccepts(context.Caller(), context.GetTokenId()!) == false)
        {
            return false;
        }

        return context.Features.Get<LoginSession>() is not { } session
            || !await services.GetRequiredService<LoginSessions>().HasEndedAsync(session);
    }

    /// <summary>Adds the policies. A route without a policy denies every request.</summary>
    public static void AddPolicies(AuthorizationBuilder authorization)
    {
        authorization.AddPolicy(Viewer, p => p.RequireAssertion(c => GetRole(c.User) >= Role.Viewer));
        authorization.AddPolicy(Submitter, p => p.RequireAssertion(c => GetRole(c.User) >= Role.Submitter));
        authorization.AddPolicy(Operator, p => p.RequireAssertion(c => GetRole(c.User) >= Role.Operator));

        // Only authenticated callers get 404 or 405 for a route or method that does not exist. A route that was mapped
        // without a policy stays closed.
        authorization.SetFallbackPolicy(new AuthorizationPolicyBuilder()
            .RequireAuthenticatedUser()
            .RequireAssertion(c => c.Resource is HttpContext http && http.GetEndpoint() is not RouteEndpoint)
            .Build());
    }

    private static Role? GetRole(ClaimsPrincipal user) =>
        Enum.TryParse<Role>(user.FindFirstValue(ClaimTypes.Role), out var role) ? role : null;
}
