using System.Net;
using System.Net.Sockets;

namespace ScenarioGrid.Web.Security;

/// <summary>The rate limit on failed authentications, counted per client address.</summary>
/// <param name="maxFailures">Number of failures allowed per minute.</param>
/// <param name="time">The clock.</param>
public sealed class FailureLimit(int maxFailures, TimeProvider time)
{
    private const int MaxAddresses = 10_000;
    private static readonly TimeSpan Window = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private readonly Dictionary<IPAddress, (long Since, int Count)> _byAddress = [];

    /// <summary>Records one failure.</summary>
    /// <returns>Null if the address is within its limit; otherwise the time until the limit resets.</returns>
    public TimeSpan? RecordFailure(IPAddress? address)
    {
        var key = Normalise(address ?? IPAddress.None);
        lock (_lock)
        {
            if (_byAddress.Count >= MaxAddresses)
            {
                RemoveExpired();
            }

            var (since, count) = _byAddress.GetValueOrDefault(key);
            if (count == 0 || time.GetElapsedTime(since) >= Window)
            {
                since = time.GetTimestamp();
                count = 0;
            }

            _byAddress[key] = (since, count + 1);
            return count < maxFailures ? null : Window - time.GetElapsedTime(since);
        }
    }

    /// <summary>
    /// Returns the address under which failures are counted. For IPv6 this is the /64 network, because one subscriber
    /// usually controls all of it.
    /// </summary>
    private static IPAddress Normalise(IPAddress address)
    {
        if (address.IsIPv4MappedToIPv6)
        {
            return address.MapToIPv4();
        }

        if (address.AddressFamily != AddressFamily.InterNetworkV6)
        {
            return address;
        }

        var bytes = address.GetAddressBytes();
        bytes.AsSpan(8).Clear();
        return new(bytes);
    }

    private void RemoveExpired()
    {
        foreach (var (address, (since, _)) in _byAddress.ToArray())
        {
            if (time.GetElapsedTime(since) >= Window)
            {
                _byAddress.Remove(address);
            }
        }

        if (_byAddress.Count >= MaxAddresses)
        {
            _byAddress.Clear();
        }
    }
}
