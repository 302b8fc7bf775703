using System.Security.Cryptography;
using System.Text.Json;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Hosting.Redis;

/// <summary>Keeps the key that signs login cookies and the logouts in the job store, so that all silos share them.
/// </summary>
/// <param name="store">The job store.</param>
internal sealed class LoginStore(IJobStore store) : ILoginStore
{
    private const int KeyBytes = 32;

    /// <inheritdoc/>
    public async Task<LoginState> ReadAsync()
    {
        while (true)
        {
            var records = await store.ReadAsync(StoreKeys.LoginKey, StoreKeys.Logouts);
            if (records[0].Value is { } key)
            {
                var logouts = records[1].Value is { } json ? JsonSerializer.Deserialize<Logout[]>(json) : null;
                return new LoginState(key, records[1].Version, logouts ?? []);
            }

            // If several silos race, one write succeeds and all of them read that key.
            var newKey = RandomNumberGenerator.GetBytes(KeyBytes);
            await store.ApplyAsync(new StoreChange(StoreKeys.LoginKey, records[0].Version, newKey));
        }
    }

    /// <inheritdoc/>
    public Task<bool> TryWriteAsync(long expectedVersion, IReadOnlyList<Logout> logouts) => store.ApplyAsync(
        new StoreChange(StoreKeys.Logouts, expectedVersion, JsonSerializer.SerializeToUtf8Bytes(logouts)));
}
