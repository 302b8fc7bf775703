using System.Security.Cryptography;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Hosting.Redis;

/// <summary>Keeps the key that signs login cookies in the job store, so that all silos share it.</summary>
/// <param name="store">The job store.</param>
internal sealed class LoginKeyStore(IJobStore store) : ILoginKeyStore
{
    private const int KeyBytes = 32;

    /// <inheritdoc/>
    public async Task<byte[]> ReadOrCreateKeyAsync()
    {
        while (true)
        {
            var record = (await store.ReadAsync(StoreKeys.LoginKey))[0];
            if (record.Value is { } key)
            {
                return key;
            }

            // If several silos race, one write succeeds and all of them read that key.
            var newKey = RandomNumberGenerator.GetBytes(KeyBytes);
            await store.ApplyAsync(new StoreChange(StoreKeys.LoginKey, record.Version, newKey));
        }
    }
}
