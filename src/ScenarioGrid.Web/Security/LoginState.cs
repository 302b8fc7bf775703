using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Web.Security;

/// <summary>The shared state by which every silo accepts or refuses a session.</summary>
/// <remarks>Logins and logouts are ordered by the version, because the clocks of silos may differ.</remarks>
/// <param name="Key">The key that signs the cookies.</param>
/// <param name="Version">The version, which every logout increases.</param>
/// <param name="Logouts">The recent logouts.</param>
public sealed record LoginState(byte[] Key, long Version, IReadOnlyList<Logout> Logouts)
{
    /// <summary>The number of browsers that one token may have logged out. It bounds the size of the state.</summary>
    public const int MaxLogoutsPerAuthor = 256;

    /// <summary>Returns true if a session was logged out, or if the store has lost changes that preceded it.</summary>
    public bool HasEnded(LoginSession session) => session.Version > Version || Logouts.Any(logout =>
        logout.Version > session.Version && (logout.Subject == session.Browser || logout.Subject == session.Token.Id));

    /// <summary>Returns the logouts of the next version, in which the sessions of a browser have ended.</summary>
    /// <remarks>A token that exceeds its limit ends its sessions in all browsers instead.</remarks>
    /// <exception cref="GridException">RATE_LIMITED: too many browsers without a session have logged out.</exception>
    public IReadOnlyList<Logout> AddLogout(string browser, string? author, DateTimeOffset now)
    {
        var kept = Logouts.Where(logout => logout.Expiry > now).ToList();
        var isWithinLimit = kept.Count(logout => logout.Author == author) < MaxLogoutsPerAuthor;
        var subject = isWithinLimit ? browser : author;
        if (subject is null)
        {
            throw new GridException(GridErrorCode.RateLimited, "this session has ended; log out in a newer tab");
        }

        // The second lifetime allows for a silo whose clock differs.
        kept.RemoveAll(logout => logout.Subject == subject);
        return [.. kept, new Logout(subject, author, Version + 1, now + (2 * LoginSessions.Lifetime))];
    }
}
