using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Web.Security;

/// <summary>The store of the <see cref="LoginState"/>, which all silos of a cluster share.</summary>
public interface ILoginStore
{
    /// <summary>Returns the state, and creates its key if the cluster has none yet.</summary>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    Task<LoginState> ReadAsync();

    /// <summary>Replaces the logouts, and increases their version by one.</summary>
    /// <returns>False if they no longer have the expected version.</returns>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    Task<bool> TryWriteAsync(long expectedVersion, IReadOnlyList<Logout> logouts);
}
