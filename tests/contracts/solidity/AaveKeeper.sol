// SPDX-License-Identifier: MIT
pragma solidity 0.8.27;

interface IToken {
    function balanceOf(address owner) external view returns (uint256);

    function decimals() external view returns (uint8);

    function mint(address recipient, uint256 amount) external;
}

interface IOracle {
    function getAssetPrice(IToken asset) external view returns (uint256);
}

interface IPool {
    function liquidationCall(IToken collateral, IToken debt, address user, uint256 amount, bool receiveAToken) external;

    function getUserAccountData(address user)
        external
        view
        returns (uint256 collateral, uint256 debt, uint256 available, uint256 threshold, uint256 ltv, uint256 health);
}

/// @notice Liquidates on Aave with newly minted test tokens, and measures the result. It contains none of Aave's rules.
/// A script compares liquidations by executing them as calls, and then sends the best as a transaction.
contract AaveKeeper {
    struct Reserve {
        IToken token;
        IToken aToken;
        IToken debtToken;
    }

    struct Balances {
        uint256 supplied;
        uint256 owed;
        uint256 reserveCash;
    }

    IPool private immutable pool;
    IOracle private immutable oracle;

    constructor(IPool pool_, IOracle oracle_) {
        pool = pool_;
        oracle = oracle_;
    }

    /// @return profit The change in the value of this contract's tokens at oracle prices, in USD with 26 decimals.
    /// @return healthFactor The user's health factor afterwards.
    function liquidate(IToken collateral, IToken debt, address user, uint256 amount)
        external
        returns (int256 profit, uint256 healthFactor)
    {
        debt.mint(address(this), 1e12 * 10 ** debt.decimals());
        int256 valueBefore = holdings(collateral, debt);
        pool.liquidationCall(collateral, debt, user, amount, false);
        profit = holdings(collateral, debt) - valueBefore;
        (,,,,, healthFactor) = pool.getUserAccountData(user);
    }

    /// @return flags For each user, whether it has collateral and a health factor below 1.
    function areLiquidatable(address[] calldata users) external view returns (bool[] memory flags) {
        flags = new bool[](users.length);
        for (uint256 i = 0; i < users.length; i++) {
            (uint256 collateral,,,,, uint256 healthFactor) = pool.getUserAccountData(users[i]);
            flags[i] = collateral > 0 && healthFactor < 1e18;
        }
    }

    function readBalances(address user, Reserve[] calldata reserves) external view returns (Balances[] memory result) {
        result = new Balances[](reserves.length);
        for (uint256 i = 0; i < reserves.length; i++) {
            Reserve calldata reserve = reserves[i];
            result[i].supplied = reserve.aToken.balanceOf(user);
            result[i].owed = reserve.debtToken.balanceOf(user);
            result[i].reserveCash = reserve.token.balanceOf(address(reserve.aToken));
        }
    }

    function holdings(IToken first, IToken second) private view returns (int256) {
        return first == second ? value(first) : value(first) + value(second);
    }

    function value(IToken token) private view returns (int256) {
        return int256(token.balanceOf(address(this)) * oracle.getAssetPrice(token) * 10 ** (18 - token.decimals()));
    }
}
